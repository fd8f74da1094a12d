"""An application of neomodel: constraints from its classes, relationships, filters and transactions."""

import os

import neo4j
from neomodel import (
    DateTimeProperty,
    IntegerProperty,
    RelationshipTo,
    StringProperty,
    StructuredNode,
    StructuredRel,
    UniqueIdProperty,
    UniqueProperty,
    db,
)

URI = os.environ["NEO4J_URI"]
AUTH = (os.environ["NEO4J_USERNAME"], os.environ["NEO4J_PASSWORD"])


class Visit(StructuredRel):
    when = DateTimeProperty(default_now=True)


class Town(StructuredNode):
    code = StringProperty(unique_index=True, required=True)


class Person(StructuredNode):
    uid = UniqueIdProperty()
    name = StringProperty(required=True)
    age = IntegerProperty(index=True)
    visited = RelationshipTo(Town, "VISITED", model=Visit)


class Guide(Person):
    language = StringProperty()


with neo4j.GraphDatabase.driver(URI, auth=AUTH) as driver:
    db.set_connection(driver=driver)
    db.install_all_labels()
    db.install_all_labels()
    assert any(rule["labelsOrTypes"] == ["Town"] for rule in db.list_constraints())

    oslo, again = Town.nodes.bulk_get_or_create({"code": "OSL"}, {"code": "OSL"})
    assert oslo.element_id == again.element_id
    try:
        Town(code="OSL").save()
        raise AssertionError("the duplicate is accepted")
    except UniqueProperty:
        pass

    with db.transaction:
        ada = Person(name="Ada", age=36).save()
        ada.visited.connect(oslo)
        Guide(name="Björn", age=41, language="no").save().visited.connect(oslo)

    db.begin()
    ada.delete()
    db.rollback()

    assert [type(each) for each in Person.nodes.filter(age__gt=30).order_by("age")] == [Person, Guide]
    assert Person.nodes.get(name="Ada").visited.relationship(oslo).when is not None
    assert [town.code for person in Person.nodes for town in person.visited] == ["OSL", "OSL"]

print("all as expected")
