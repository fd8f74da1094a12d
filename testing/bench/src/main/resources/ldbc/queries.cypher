// IS1 profile of a person
MATCH (p:Person {id: $personId})-[:LivesIn]->(city:City)
RETURN p.firstName, p.lastName, p.birthday, p.locationIp, p.browserUsed, city.id, p.gender, p.creationDate

// IS2 newest messages of a person
MATCH (:Person {id: $personId})<-[:PostCreator|CommentCreator]-(m:Message)
WITH m ORDER BY m.creationDate DESC, m.id DESC LIMIT 10
MATCH (m)-[:ReplyToPost|ReplyToComment*0..]->(post:Post)-[:PostCreator]->(author:Person)
RETURN m.id, coalesce(m.content, m.imageFile) AS content, m.creationDate, post.id, author.id, author.firstName, author.lastName
ORDER BY m.creationDate DESC, m.id DESC

// IS3 friends of a person
MATCH (:Person {id: $personId})-[k:Knows]-(friend:Person)
RETURN friend.id, friend.firstName, friend.lastName, k.creationDate
ORDER BY k.creationDate DESC, friend.id

// IS4 content of a message
MATCH (m:Message {id: $messageId})
RETURN m.creationDate, coalesce(m.content, m.imageFile) AS content

// IS5 creator of a message
MATCH (:Message {id: $messageId})-[:PostCreator|CommentCreator]->(p:Person)
RETURN p.id, p.firstName, p.lastName

// IS6 forum of a message
MATCH (:Message {id: $messageId})-[:ReplyToPost|ReplyToComment*0..]->(:Post)<-[:ContainerOf]-(forum:Forum)
MATCH (forum)-[:Moderator]->(moderator:Person)
RETURN forum.id, forum.title, moderator.id, moderator.firstName, moderator.lastName

// IS7 replies to a message
MATCH (m:Message {id: $messageId})-[:PostCreator|CommentCreator]->(creator:Person)
MATCH (m)<-[:ReplyToPost|ReplyToComment]-(reply:Comment)-[:CommentCreator]->(author:Person)
RETURN reply.id, reply.content, reply.creationDate, author.id, author.firstName, author.lastName,
       EXISTS { (author)-[:Knows]-(creator) } AS knowsCreator
ORDER BY reply.creationDate DESC, author.id, reply.id

// IC1 friends of friends with a first name
MATCH (p:Person {id: $personId})
MATCH (friend:Person {firstName: $firstName}) WHERE friend <> p
MATCH path = shortestPath((p)-[:Knows*1..3]-(friend))
WITH friend, length(path) AS distance
ORDER BY distance, friend.lastName, friend.id LIMIT 20
MATCH (friend)-[:LivesIn]->(city:City)
RETURN friend.id, friend.lastName, distance, friend.birthday, friend.creationDate, friend.gender,
       friend.browserUsed, friend.locationIp, friend.emails, friend.speaks, city.name,
       COLLECT {
           MATCH (friend)-[s:StudyAt]->(u:University)-[:UniversityIn]->(place:City)
           RETURN [u.name, s.classYear, place.name] AS study ORDER BY u.id
       } AS universities,
       COLLECT {
           MATCH (friend)-[w:WorkAt]->(c:Company)-[:CompanyIn]->(place:Country)
           RETURN [c.name, w.workFrom, place.name] AS work ORDER BY c.id
       } AS companies
ORDER BY distance, friend.lastName, friend.id

// IC2 newest messages of friends
MATCH (:Person {id: $personId})-[:Knows]-(friend:Person)<-[:PostCreator|CommentCreator]-(m:Message)
WHERE m.creationDate <= $maxDate
RETURN friend.id, friend.firstName, friend.lastName, m.id, coalesce(m.content, m.imageFile) AS content, m.creationDate
ORDER BY m.creationDate DESC, m.id LIMIT 20

// IC3 friends who wrote in two foreign countries
MATCH (p:Person {id: $personId})-[:Knows*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)-[:LivesIn]->(:City)-[:CityIn]->(home:Country)
WHERE NOT home.name IN [$countryX, $countryY]
MATCH (friend)<-[:PostCreator|CommentCreator]-(m:Message)
WHERE m.creationDate >= $startDate AND m.creationDate < $startDate + duration({days: $days})
MATCH (m)-[:PostIn|CommentIn]->(country:Country) WHERE country.name IN [$countryX, $countryY]
WITH friend,
     count(CASE WHEN country.name = $countryX THEN 1 END) AS inX,
     count(CASE WHEN country.name = $countryY THEN 1 END) AS inY
WHERE inX > 0 AND inY > 0
RETURN friend.id, friend.firstName, friend.lastName, inX, inY, inX + inY AS messages
ORDER BY messages DESC, friend.id LIMIT 20

// IC4 new topics of friends
MATCH (:Person {id: $personId})-[:Knows]-(:Person)<-[:PostCreator]-(post:Post)-[:PostTag]->(tag:Tag)
WHERE post.creationDate < $startDate + duration({days: $days})
WITH tag,
     count(CASE WHEN post.creationDate >= $startDate THEN 1 END) AS posts,
     count(CASE WHEN post.creationDate < $startDate THEN 1 END) AS earlier
WHERE posts > 0 AND earlier = 0
RETURN tag.name, posts ORDER BY posts DESC, tag.name LIMIT 10

// IC5 new forums of friends
MATCH (p:Person {id: $personId})-[:Knows*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (forum:Forum)-[member:Member]->(friend) WHERE member.joinDate > $minDate
WITH forum, sum(COUNT { (forum)-[:ContainerOf]->(:Post)-[:PostCreator]->(friend) }) AS posts
RETURN forum.title, posts ORDER BY posts DESC, forum.id LIMIT 20

// IC6 tags that occur together with a tag
MATCH (p:Person {id: $personId})-[:Knows*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)<-[:PostCreator]-(post:Post)-[:PostTag]->(:Tag {name: $tagName})
MATCH (post)-[:PostTag]->(other:Tag) WHERE other.name <> $tagName
RETURN other.name, count(*) AS posts ORDER BY posts DESC, other.name LIMIT 10

// IC7 newest likes of a person's messages
MATCH (p:Person {id: $personId})<-[:PostCreator|CommentCreator]-(m:Message)<-[like:LikesPost|LikesComment]-(liker:Person)
WITH p, liker, m, like.creationDate AS likeDate ORDER BY likeDate DESC, m.id
WITH p, liker, head(collect({message: m, date: likeDate})) AS latest
RETURN liker.id, liker.firstName, liker.lastName, latest.date AS likeDate, latest.message.id AS messageId,
       coalesce(latest.message.content, latest.message.imageFile) AS content,
       duration.inSeconds(latest.message.creationDate, latest.date).minutes AS minutes,
       NOT EXISTS { (liker)-[:Knows]-(p) } AS isNew
ORDER BY likeDate DESC, liker.id LIMIT 20

// IC8 newest replies to a person's messages
MATCH (:Person {id: $personId})<-[:PostCreator|CommentCreator]-(:Message)<-[:ReplyToPost|ReplyToComment]-(reply:Comment)
WITH reply ORDER BY reply.creationDate DESC, reply.id LIMIT 20
MATCH (reply)-[:CommentCreator]->(author:Person)
RETURN author.id, author.firstName, author.lastName, reply.creationDate, reply.id, reply.content
ORDER BY reply.creationDate DESC, reply.id

// IC9 newest messages of friends and their friends
MATCH (p:Person {id: $personId})-[:Knows*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)<-[:PostCreator|CommentCreator]-(m:Message) WHERE m.creationDate < $maxDate
RETURN friend.id, friend.firstName, friend.lastName, m.id, coalesce(m.content, m.imageFile) AS content, m.creationDate
ORDER BY m.creationDate DESC, m.id LIMIT 20

// IC10 friends of friends with common interests
MATCH (p:Person {id: $personId})-[:Knows*2..2]-(friend:Person)
WHERE friend <> p AND NOT EXISTS { (friend)-[:Knows]-(p) }
WITH DISTINCT p, friend
WHERE friend.birthday.month = $month AND friend.birthday.day >= 21
   OR friend.birthday.month = $month % 12 + 1 AND friend.birthday.day < 22
MATCH (friend)-[:LivesIn]->(city:City)
WITH friend, city,
     COUNT { (friend)<-[:PostCreator]-(:Post) } AS posts,
     COUNT {
         MATCH (friend)<-[:PostCreator]-(post:Post)
         WHERE EXISTS { (post)-[:PostTag]->(:Tag)<-[:HasInterest]-(p) }
         RETURN post
     } AS common
RETURN friend.id, friend.firstName, friend.lastName, 2 * common - posts AS score, friend.gender, city.name
ORDER BY score DESC, friend.id LIMIT 10

// IC11 friends who work in a country
MATCH (p:Person {id: $personId})-[:Knows*1..2]-(friend:Person) WHERE friend <> p
WITH DISTINCT friend
MATCH (friend)-[work:WorkAt]->(company:Company)-[:CompanyIn]->(:Country {name: $countryX})
WHERE work.workFrom < $year
RETURN friend.id, friend.firstName, friend.lastName, company.name, work.workFrom
ORDER BY work.workFrom, friend.id, company.name DESC LIMIT 10

// IC12 friends who reply to posts about a topic
MATCH (:Person {id: $personId})-[:Knows]-(friend:Person)<-[:CommentCreator]-(reply:Comment)-[:ReplyToPost]->(:Post)-[:PostTag]->(tag:Tag)
MATCH (tag)-[:TagType]->(:TagClass)-[:SubclassOf*0..]->(:TagClass {name: $tagClassName})
WITH friend, reply, tag ORDER BY tag.name
RETURN friend.id, friend.firstName, friend.lastName, collect(DISTINCT tag.name) AS tags, count(DISTINCT reply) AS replies
ORDER BY replies DESC, friend.id LIMIT 20

// IC13 distance of two persons
MATCH (a:Person {id: $personId}), (b:Person {id: $otherId})
OPTIONAL MATCH path = shortestPath((a)-[:Knows*0..]-(b))
RETURN coalesce(length(path), -1) AS distance

// IC14 shortest paths between two persons by their replies
MATCH (a:Person {id: $personId}), (b:Person {id: $otherId})
MATCH path = allShortestPaths((a)-[:Knows*0..]-(b))
UNWIND relationships(path) AS k
WITH path, startNode(k) AS x, endNode(k) AS y
WITH path,
     COUNT { (x)<-[:CommentCreator]-(:Comment)-[:ReplyToPost]->(:Post)-[:PostCreator]->(y) }
         + COUNT { (y)<-[:CommentCreator]-(:Comment)-[:ReplyToPost]->(:Post)-[:PostCreator]->(x) } AS toPosts,
     COUNT { (x)<-[:CommentCreator]-(:Comment)-[:ReplyToComment]->(:Comment)-[:CommentCreator]->(y) }
         + COUNT { (y)<-[:CommentCreator]-(:Comment)-[:ReplyToComment]->(:Comment)-[:CommentCreator]->(x) } AS toComments
WITH path, sum(toPosts + 0.5 * toComments) AS weight
RETURN [n IN nodes(path) | n.id] AS persons, weight
ORDER BY weight DESC, persons
