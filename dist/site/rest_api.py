"""The pages of the REST reference, from the OpenAPI 3.1 document that the server serves.

They are Markdown, so that the search and llms.txt cover them, and the build checks their links.
"""

import json
import re

import yaml

DOCUMENT = "server/server/src/main/resources/dev/hedgerow/server/openapi/openapi.yaml"
STRUCTURE = {"$ref", "additionalProperties", "description", "items", "oneOf", "properties", "required", "type"}


def words(name):
    return re.sub(r"(?<=[a-z])(?=[A-Z])", " ", name).capitalize()


def type_of(schema):
    """A schema in one line, with links to the named ones, and with its bounds and its default."""
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        text = f"[{name}](objects.md#{name.lower()})"
    elif "oneOf" in schema:
        text = " or ".join(map(type_of, schema["oneOf"]))
    elif "items" in schema:
        text = "list of " + type_of(schema["items"])
    elif "properties" in schema:
        text = "{" + ", ".join(f"`{name}`: {type_of(each)}" for name, each in schema["properties"].items()) + "}"
    elif isinstance(schema.get("additionalProperties"), dict):
        text = "map of " + type_of(schema["additionalProperties"])
    else:
        text = str(schema.get("type", "any JSON"))
    rest = [f"{key} `{json.dumps(value, ensure_ascii=False)}`" for key, value in schema.items() if key not in STRUCTURE]
    return text + (f" ({', '.join(rest)})" if rest else "")


def item(name, facts, part):
    """An entry of a list, which a phone shows better than a table."""
    meaning = " ".join(part.get("description", "").split())
    return f"- **`{name}`**: {', '.join(filter(None, facts))}. {meaning}"


def fields(schema):
    return "\n".join(
        item(name, [type_of(field), name in schema.get("required", []) and "required"], field)
        for name, field in schema.get("properties", {}).items()
    )


def contents(body):
    return ", or ".join(f"{type_of(each.get('schema', {}))} as `{media}`" for media, each in body["content"].items())


def endpoint(components, method, path, operation):
    def resolved(part):
        if "$ref" not in part:
            return part
        *_, kind, name = part["$ref"].split("/")
        return components[kind][name]

    yield f"## {words(operation['operationId'])}\n\n```text\n{method.upper()} {path}\n```"
    yield operation.get("description", "")
    if operation.get("security") == []:
        yield "This request needs no token."
    if "parameters" in operation:
        yield "Parameters:\n\n" + "\n".join(
            item(each["name"], [type_of(each["schema"]), "in the " + each["in"], each.get("required") and "required"], each)
            for each in map(resolved, operation["parameters"])
        )
    if body := operation.get("requestBody"):
        yield f"The body is {contents(body)}."
        yield fields(resolved(next(iter(body["content"].values())).get("schema", {})))
    yield "Responses:\n\n" + "\n".join(
        item(status.replace("default", "4xx, 5xx"), [contents(resolved(each))], resolved(each))
        for status, each in operation["responses"].items()
    )


def pages(root):
    """Yields the title, path and Markdown of each page."""
    api = yaml.load((root / DOCUMENT).read_bytes(), yaml.CSafeLoader)
    first = "Send your token as `Authorization: Bearer hg_…`. [REST API](../docs/reference/rest-api.md) has examples with curl."
    yield "Conventions", "rest/conventions.md", f"{api['info']['description']}\n\n{first}"
    for tag in api["tags"]:
        parts = [tag["description"]]
        for path, methods in api["paths"].items():
            for method, operation in methods.items():
                if tag["name"] in operation["tags"]:
                    parts += endpoint(api["components"], method, path, operation)
        yield words(tag["name"]), f"rest/{tag['name'].lower()}.md", "\n\n".join(parts)
    objects = [
        f"## {name}\n\n{schema.get('description', '')}\n\n{fields(schema) or type_of(schema)}"
        for name, schema in api["components"]["schemas"].items()
    ]
    yield "Objects", "rest/objects.md", "\n\n".join(objects)
