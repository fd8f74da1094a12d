// IS1 profile of a person
MATCH (p:Person {id: $personId})-[:IS_LOCATED_IN]->(city:City)
RETURN p.firstName, p.lastName, p.birthday, p.locationIP, p.browserUsed, city.id, p.gender, p.creationDate

// IS2 newest messages of a person
MATCH (:Person {id: $personId})<-[:HAS_CREATOR]-(m:Message)
WITH m ORDER BY m.creationDate DESC, m.id DESC LIMIT 10
MATCH (m)-[:REPLY_OF*0..]->(post:Post)-[:HAS_CREATOR]->(author:Person)
RETURN m.id, coalesce(m.content, m.imageFile) AS content, m.creationDate, post.id, author.id, author.firstName, author.lastName
ORDER BY m.creationDate DESC, m.id DESC

// IS3 friends of a person
MATCH (:Person {id: $personId})-[k:KNOWS]-(friend:Person)
RETURN friend.id, friend.firstName, friend.lastName, k.creationDate
ORDER BY k.creationDate DESC, friend.id

// IS4 content of a message
MATCH (m:Message {id: $messageId})
RETURN m.creationDate, coalesce(m.content, m.imageFile) AS content

// IS5 creator of a message
MATCH (:Message {id: $messageId})-[:HAS_CREATOR]->(p:Person)
RETURN p.id, p.firstName, p.lastName

// IS6 forum of a message
MATCH (:Message {id: $messageId})-[:REPLY_OF*0..]->(:Post)<-[:CONTAINER_OF]-(forum:Forum)
MATCH (forum)-[:HAS_MODERATOR]->(moderator:Person)
RETURN forum.id, forum.title, moderator.id, moderator.firstName, moderator.lastName

// IS7 replies to a message
MATCH (m:Message {id: $messageId})-[:HAS_CREATOR]->(creator:Person)
MATCH (m)<-[:REPLY_OF]-(reply:Comment)-[:HAS_CREATOR]->(author:Person)
RETURN reply.id, reply.content, reply.creationDate, author.id, author.firstName, author.lastName,
       EXISTS { (author)-[:KNOWS]-(creator) } AS knowsCreator
ORDER BY reply.creationDate DESC, author.id, reply.id

// IC1 friends of friends with a first name
MATCH (p:Person {id: $personId})
MATCH (friend:Person {firstName: $firstName}) WHERE friend <> p
MATCH path = shortestPath((p)-[:KNOWS*1..3]-(friend))
WITH friend, length(path) AS distance
ORDER BY distance, friend.lastName, friend.id LIMIT 20
MATCH (friend)-[:IS_LOCATED_IN]->(city:City)
RETURN friend.id, friend.lastName, distance, friend.birthday, friend.creationDate, friend.gender,
       friend.browserUsed, friend.locationIP, friend.email, friend.speaks, city.name,
       COLLECT {
           MATCH (friend)-[s:STUDY_AT]->(u:University)-[:IS_LOCATED_IN]->(place:City)
           RETURN [u.name, s.classYear, place.name] AS study ORDER BY u.id
       } AS universities,
       COLLECT {
           MATCH (friend)-[w:WORK_AT]->(c:Company)-[:IS_LOCATED_IN]->(place:Country)
           RETURN [c.name, w.workFrom, place.name] AS work ORDER BY c.id
       } AS companies
ORDER BY distance, friend.lastName, friend.id

// IC2 newest messages of friends
MATCH (:Person {id: $personId})-[:KNOWS]-(friend:Person)<-[:HAS_CREATOR]-(m:Message)
WHERE m.creationDate <= $maxDate
RETURN friend.id, friend.firstName, friend.lastName, m.id, coalesce(m.content, m.imageFile) AS content, m.creationDate
ORDER BY m.creationDate DESC, m.id LIMIT 20

// IC3 friends who wrote in two foreign countries
MATCH (p:Person {id: $personId})-[:KNOWS*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)-[:IS_LOCATED_IN]->(:City)-[:IS_PART_OF]->(home:Country)
WHERE NOT home.name IN [$countryXName, $countryYName]
MATCH (friend)<-[:HAS_CREATOR]-(m:Message)
WHERE m.creationDate >= $startDate AND m.creationDate < $endDate
MATCH (m)-[:IS_LOCATED_IN]->(country:Country) WHERE country.name IN [$countryXName, $countryYName]
WITH friend,
     count(CASE WHEN country.name = $countryXName THEN 1 END) AS inX,
     count(CASE WHEN country.name = $countryYName THEN 1 END) AS inY
WHERE inX > 0 AND inY > 0
RETURN friend.id, friend.firstName, friend.lastName, inX, inY, inX + inY AS messages
ORDER BY messages DESC, friend.id LIMIT 20

// IC4 new topics of friends
MATCH (:Person {id: $personId})-[:KNOWS]-(:Person)<-[:HAS_CREATOR]-(post:Post)-[:HAS_TAG]->(tag:Tag)
WHERE post.creationDate < $endDate
WITH tag,
     count(CASE WHEN post.creationDate >= $startDate THEN 1 END) AS posts,
     count(CASE WHEN post.creationDate < $startDate THEN 1 END) AS earlier
WHERE posts > 0 AND earlier = 0
RETURN tag.name, posts ORDER BY posts DESC, tag.name LIMIT 10

// IC5 new forums of friends
MATCH (p:Person {id: $personId})-[:KNOWS*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (forum:Forum)-[member:HAS_MEMBER]->(friend) WHERE member.joinDate > $minDate
WITH forum, sum(COUNT { (forum)-[:CONTAINER_OF]->(:Post)-[:HAS_CREATOR]->(friend) }) AS posts
RETURN forum.title, posts ORDER BY posts DESC, forum.id LIMIT 20

// IC6 tags that occur together with a tag
MATCH (p:Person {id: $personId})-[:KNOWS*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)<-[:HAS_CREATOR]-(post:Post)-[:HAS_TAG]->(:Tag {name: $tagName})
MATCH (post)-[:HAS_TAG]->(other:Tag) WHERE other.name <> $tagName
RETURN other.name, count(*) AS posts ORDER BY posts DESC, other.name LIMIT 10

// IC7 newest likes of a person's messages
MATCH (p:Person {id: $personId})<-[:HAS_CREATOR]-(m:Message)<-[like:LIKES]-(liker:Person)
WITH p, liker, m, like.creationDate AS likeDate ORDER BY likeDate DESC, m.id
WITH p, liker, head(collect({message: m, date: likeDate})) AS latest
RETURN liker.id, liker.firstName, liker.lastName, latest.date AS likeDate, latest.message.id AS messageId,
       coalesce(latest.message.content, latest.message.imageFile) AS content,
       (latest.date - latest.message.creationDate) / 60000 AS minutes,
       NOT EXISTS { (liker)-[:KNOWS]-(p) } AS isNew
ORDER BY likeDate DESC, liker.id LIMIT 20

// IC8 newest replies to a person's messages
MATCH (:Person {id: $personId})<-[:HAS_CREATOR]-(:Message)<-[:REPLY_OF]-(reply:Comment)
WITH reply ORDER BY reply.creationDate DESC, reply.id LIMIT 20
MATCH (reply)-[:HAS_CREATOR]->(author:Person)
RETURN author.id, author.firstName, author.lastName, reply.creationDate, reply.id, reply.content
ORDER BY reply.creationDate DESC, reply.id

// IC9 newest messages of friends and their friends
MATCH (p:Person {id: $personId})-[:KNOWS*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)<-[:HAS_CREATOR]-(m:Message) WHERE m.creationDate < $maxDate
RETURN friend.id, friend.firstName, friend.lastName, m.id, coalesce(m.content, m.imageFile) AS content, m.creationDate
ORDER BY m.creationDate DESC, m.id LIMIT 20

// IC10 friends of friends with common interests
MATCH (p:Person {id: $personId})-[:KNOWS*2..2]-(friend:Person)
WHERE friend <> p AND NOT EXISTS { (friend)-[:KNOWS]-(p) }
WITH DISTINCT p, friend, datetime({epochMillis: friend.birthday}) AS born
WHERE born.month = $month AND born.day >= 21
   OR born.month = $month % 12 + 1 AND born.day < 22
MATCH (friend)-[:IS_LOCATED_IN]->(city:City)
WITH friend, city,
     COUNT { (friend)<-[:HAS_CREATOR]-(:Post) } AS posts,
     COUNT {
         MATCH (friend)<-[:HAS_CREATOR]-(post:Post)
         WHERE EXISTS { (post)-[:HAS_TAG]->(:Tag)<-[:HAS_INTEREST]-(p) }
         RETURN post
     } AS common
RETURN friend.id, friend.firstName, friend.lastName, 2 * common - posts AS score, friend.gender, city.name
ORDER BY score DESC, friend.id LIMIT 10

// IC11 friends who work in a country
MATCH (p:Person {id: $personId})-[:KNOWS*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)-[work:WORK_AT]->(company:Company)-[:IS_LOCATED_IN]->(:Country {name: $countryXName})
WHERE work.workFrom < $workFromYear
RETURN friend.id, friend.firstName, friend.lastName, company.name, work.workFrom
ORDER BY work.workFrom, friend.id, company.name DESC LIMIT 10

// IC12 friends who reply to posts about a topic
MATCH (:Person {id: $personId})-[:KNOWS]-(friend:Person)<-[:HAS_CREATOR]-(reply:Comment)-[:REPLY_OF]->(:Post)-[:HAS_TAG]->(tag:Tag)
MATCH (tag)-[:HAS_TYPE]->(:TagClass)-[:IS_SUBCLASS_OF*0..]->(:TagClass {name: $tagClassName})
WITH friend, reply, tag ORDER BY tag.name
RETURN friend.id, friend.firstName, friend.lastName, collect(DISTINCT tag.name) AS tags, count(DISTINCT reply) AS replies
ORDER BY replies DESC, friend.id LIMIT 20

// IC13 distance of two persons
MATCH (a:Person {id: $person1Id}), (b:Person {id: $person2Id})
OPTIONAL MATCH path = shortestPath((a)-[:KNOWS*0..]-(b))
RETURN coalesce(length(path), -1) AS distance

// IC14 shortest paths between two persons by their replies
MATCH (a:Person {id: $person1Id}), (b:Person {id: $person2Id})
MATCH path = allShortestPaths((a)-[:KNOWS*0..]-(b))
UNWIND relationships(path) AS k
WITH path, startNode(k) AS x, endNode(k) AS y
WITH path,
     COUNT { (x)<-[:HAS_CREATOR]-(:Comment)-[:REPLY_OF]->(:Post)-[:HAS_CREATOR]->(y) }
         + COUNT { (y)<-[:HAS_CREATOR]-(:Comment)-[:REPLY_OF]->(:Post)-[:HAS_CREATOR]->(x) } AS toPosts,
     COUNT { (x)<-[:HAS_CREATOR]-(:Comment)-[:REPLY_OF]->(:Comment)-[:HAS_CREATOR]->(y) }
         + COUNT { (y)<-[:HAS_CREATOR]-(:Comment)-[:REPLY_OF]->(:Comment)-[:HAS_CREATOR]->(x) } AS toComments
WITH path, sum(toPosts + 0.5 * toComments) AS weight
RETURN [n IN nodes(path) | n.id] AS persons, weight
ORDER BY weight DESC, persons
