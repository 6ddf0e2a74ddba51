/// Workloads that filter, search or combine records.
extension Workload {
  static let orders = Workload(
    name: "orders", summary: "a shop that stores each order and its items atomically",
    dominantCost: "transactions and constraints across several records", losesNothing: true,
    candidates: [
      Candidate(
        system: .postgreSQL, fit: .best,
        reason: "one ACID transaction updates the order, its items and the stock, under "
          + "constraints",
        caveat: "schema changes on large tables need planning",
        manualSharding:
          "shard by customer, for example with Citus; stock updates then cross shards",
        setupStatements: [
          "CREATE TABLE orders (id int PRIMARY KEY, customer int)",
          "CREATE INDEX ON orders (customer)",
          "CREATE TABLE items (\"order\" int, product text, PRIMARY KEY (\"order\", product))",
        ],
        write: "WITH o AS (INSERT INTO orders VALUES (#, 1) RETURNING id) "
          + "INSERT INTO items SELECT id, 'tea' FROM o",
        read: "SELECT id, product FROM orders JOIN items ON \"order\" = id WHERE customer = 1 "
          + "ORDER BY id DESC LIMIT 3", count: "SELECT count(*) FROM orders"),
      Candidate(
        system: .mongoDB, fit: .good,
        reason: "an order and its items are one document, which is written atomically",
        caveat: "updating the stock too needs a multi-document transaction, and there are no "
          + "foreign keys",
        setupStatements: ["db.orders.createIndex({customer: 1, _id: -1})"],
        write: "db.orders.insertOne({_id: #, customer: 1, items: ['tea']})",
        read: "db.orders.find({customer: 1}).sort({_id: -1}).limit(3).toArray()",
        count: "db.orders.countDocuments()"),
      Candidate(
        system: .cassandra, fit: .poor,
        reason: "it stores a customer's orders in one partition",
        caveat: "use it for order history, not for checkout",
        missingFeature: "no transactions across partitions",
        setupStatements: [
          keyspace,
          "CREATE TABLE app.orders (customer int, id int, items list<text>, "
            + "PRIMARY KEY (customer, id)) WITH CLUSTERING ORDER BY (id DESC)",
        ], write: "INSERT INTO app.orders (customer, id, items) VALUES (1, #, ['tea'])",
        read: "SELECT id, items FROM app.orders WHERE customer = 1 LIMIT 3",
        count: "SELECT count(*) FROM app.orders"),
    ])

  static let catalog = Workload(
    name: "catalog", summary: "a product catalog whose records have different fields",
    dominantCost: "reading and filtering records whose schema varies",
    readScaling: .cacheAndReplicas,
    candidates: [
      Candidate(
        system: .mongoDB, fit: .good,
        reason: "each product is one document, and sharding is built in",
        caveat: "if you already run PostgreSQL, try a jsonb column before you add a database",
        setupStatements: ["db.products.createIndex({'specs.size': 1})"],
        write: "db.products.insertOne({_id: #, name: 'boot', specs: {size: #}})",
        read: "db.products.findOne({'specs.size': #})", count: "db.products.countDocuments()"),
      Candidate(
        system: .postgreSQL, fit: .best,
        reason: "jsonb stores and indexes the fields that vary, and you keep joins and constraints",
        caveat: "the planner has no statistics for the fields inside jsonb by default",
        setupStatements: [
          "CREATE TABLE products (id int PRIMARY KEY, name text, specs jsonb)",
          "CREATE INDEX ON products ((specs->>'size'))",
        ],
        write: "INSERT INTO products VALUES (#, 'boot', jsonb_build_object('size', #))",
        read: "SELECT name FROM products WHERE specs->>'size' = '#'",
        count: "SELECT count(*) FROM products"),
      Candidate(
        system: .redis, fit: .poor,
        reason: "a hash holds any set of fields",
        caveat: "you must maintain every secondary index yourself",
        missingFeature: "cannot filter by a field", write: "HSET product:# name boot size #",
        read: "HGETALL product:#", count: "DBSIZE"),
    ])

  static let texts = Workload(
    name: "texts", summary: "full-text search in a library",
    dominantCost: "finding and ranking documents by their words",
    candidates: [
      Candidate(
        system: .elasticsearch, fit: .best,
        reason: "its inverted indexes, analyzers and BM25 ranking are built for this",
        caveat: "it is a second copy that lags behind the source of truth, so if you already "
          + "run PostgreSQL, try its full-text search first", companion: sourceOfTruth,
        setupStatements: [
          "PUT /texts\n{\"mappings\": {\"properties\": {\"text\": {\"type\": \"text\"}}}}"
        ],
        write: "PUT /texts/_doc/#\n{\"text\": \"tea number #\"}",
        visibleWrite: "PUT /texts/_doc/#?refresh=true\n{\"text\": \"tea number #\"}",
        read: "GET /texts/_search?q=text:tea&size=1", count: "GET /texts/_count"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "a GIN index makes a row searchable when it commits, with no second database",
        caveat: "its ranking ignores how rare a word is across documents",
        setupStatements: [
          "CREATE TABLE texts (id int PRIMARY KEY, text text)",
          "CREATE INDEX ON texts USING gin (to_tsvector('english', text))",
        ], write: "INSERT INTO texts VALUES (#, 'tea number #')",
        read: "SELECT id FROM texts WHERE to_tsvector('english', text) @@ "
          + "to_tsquery('english', 'tea') LIMIT 1", count: "SELECT count(*) FROM texts"),
      Candidate(
        system: .mongoDB, fit: .poor,
        reason: "a text index has only basic word search and ranking",
        caveat: "a collection can have only one text index",
        setupStatements: ["db.texts.createIndex({text: 'text'})"],
        write: "db.texts.insertOne({_id: #, text: 'tea number #'})",
        read: "db.texts.findOne({$text: {$search: 'tea'}})", count: "db.texts.countDocuments()"),
    ])

  static let friends = Workload(
    name: "friends", summary: "a social network that finds people within three hops",
    dominantCost: "following relationships over several hops",
    candidates: [
      Candidate(
        system: .neo4j, fit: .best,
        reason: "each node points to its relationships, so a hop needs no index lookup",
        caveat: "follower lists and feeds need only one hop, for which an indexed table is enough",
        setupStatements: ["CREATE INDEX FOR (p:Person) ON (p.id)", "CREATE (:Person {id: 0})"],
        write: "MATCH (p:Person {id: # / 2}) CREATE (p)-[:KNOWS]->(:Person {id: #})",
        read: "MATCH (:Person {id: #})-[:KNOWS*1..3]->(p) RETURN count(p)",
        count: "MATCH (p:Person) RETURN count(p) - 1"),
      Candidate(
        system: .postgreSQL, fit: .good,
        reason: "a recursive CTE handles a few hops, with no second database",
        caveat: "each hop is another index lookup for every row",
        setupStatements: [
          "CREATE TABLE knows (person int, other int PRIMARY KEY)",
          "CREATE INDEX ON knows (person)",
        ], write: "INSERT INTO knows VALUES (# / 2, #)",
        read: "WITH RECURSIVE r (id, step) AS (SELECT #, 0 UNION ALL SELECT other, step + 1 FROM r "
          + "JOIN knows ON person = id WHERE step < 3) SELECT count(*) FROM r",
        count: "SELECT count(*) FROM knows"),
      Candidate(
        system: .mongoDB, fit: .poor,
        reason: "$graphLookup works across shards, but needs an index lookup for every hop",
        caveat: "each hop may query every shard, so limit the depth or precompute the results",
        setupStatements: ["db.people.createIndex({by: 1})"],
        write: "db.people.insertOne({_id: #, by: Math.floor(# / 2)})",
        read: "db.people.aggregate([{$match: {_id: #}}, {$graphLookup: {from: 'people', "
          + "startWith: '$_id', connectFromField: '_id', connectToField: 'by', maxDepth: 2, "
          + "as: 'known'}}]).toArray()", count: "db.people.countDocuments()"),
    ])
}
