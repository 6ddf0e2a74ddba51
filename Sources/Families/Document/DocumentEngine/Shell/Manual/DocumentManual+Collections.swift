extension DocumentManual {
  private static let one = ("db.a.insertOne({_id: 1, n: 5}).insertedId", "1")

  static let reading = pages(
    "collection", "db.collection.",
    [
      (
        "find", "(filter, projection, options)",
        "The documents that match a filter, fetched as they are read.",
        [
          one, ("db.a.find({n: {$gt: 1}})", "[\n  { _id: 1, n: 5 }\n]"),
        ]
      ),
      ("findOne", "(filter, projection, options)", "The first document that matches, or null.", []),
      (
        "aggregate", "(pipeline, options)", "What a row of stages makes of the documents.",
        [
          one,
          (
            "db.a.aggregate([{$group: {_id: null, sum: {$sum: '$n'}}}])",
            "[\n  { _id: null, sum: 5 }\n]"
          ),
        ]
      ),
      (
        "countDocuments", "(filter, options)", "How many documents match.",
        [one, ("db.a.countDocuments({n: 5})", "1")]
      ),
      (
        "estimatedDocumentCount", "(options)", "How many documents there are, from the metadata.",
        []
      ),
      ("count", "(filter, options)", "The older form of countDocuments().", []),
      (
        "distinct", "(field, filter, options)", "The different values of a field.",
        [one, ("db.a.distinct('n')", "[ 5 ]")]
      ),
      (
        "explain", "(verbosity)",
        "What follows is planned, and not answered: find(), aggregate(), update() …", []
      ),
      ("watch", "(pipeline, options)", "A cursor over what changes from here on.", []),
      (
        "mapReduce", "(map, reduce, options)",
        "Folds documents by functions; aggregate() does it faster.", []
      ),
    ])

  static let writing = pages(
    "collection", "db.collection.",
    [
      (
        "insertOne", "(document, options)",
        "Adds a document; the collection is made if it is missing.", [one]
      ),
      (
        "insertMany", "(documents, {ordered})",
        "Adds documents; ordered, it stops at the first error.", []
      ),
      (
        "updateOne", "(filter, update, {upsert, arrayFilters})",
        "Changes the first document that matches.",
        [
          one, ("db.a.updateOne({_id: 1}, {$inc: {n: 1}}).modifiedCount", "1"),
          ("db.a.findOne().n", "6"),
        ]
      ),
      (
        "updateMany", "(filter, update, {upsert, arrayFilters})",
        "Changes all documents that match.", []
      ),
      (
        "replaceOne", "(filter, document, {upsert})",
        "Puts another document in the place of the first that matches.", []
      ),
      ("deleteOne", "(filter, options)", "Removes the first document that matches.", []),
      ("deleteMany", "(filter, options)", "Removes all documents that match; {} means all.", []),
      (
        "findOneAndUpdate", "(filter, update, {returnDocument: 'after', sort, upsert})",
        "Changes a document and gives it back, as it was or as it is.", []
      ),
      (
        "findOneAndReplace", "(filter, document, options)",
        "Replaces a document and gives it back.", []
      ),
      ("findOneAndDelete", "(filter, {sort})", "Removes a document and gives it back.", []),
      (
        "findAndModify", "({query, update, remove, new, sort})", "The older form of these three.",
        []
      ),
      (
        "bulkWrite", "(operations, {ordered})",
        "Runs many writes: [{insertOne: {document: …}}, {updateOne: …}].", []
      ),
      ("insert", "(documents, options)", "The older form of insertMany().", []),
      (
        "update", "(filter, update, {multi, upsert})",
        "The older form of updateOne() and updateMany().", []
      ),
      ("remove", "(filter, justOne)", "The older form of deleteMany().", []),
    ])

  static let defining = pages(
    "indexes", "db.collection.",
    [
      (
        "createIndex",
        "(keys, {unique, sparse, partialFilterExpression, expireAfterSeconds, name})",
        "Makes an index, unless it is there.", [("db.a.createIndex({n: 1})", "n_1")]
      ),
      ("createIndexes", "([keys, …], options)", "Makes several indexes.", []),
      ("getIndexes", "()", "The indexes with their options.", []),
      ("dropIndex", "(name or keys)", "Removes an index.", []),
      ("dropIndexes", "(names)", "Removes all indexes but that of _id.", []),
      ("hideIndex", "(name)", "Keeps an index up to date and out of all plans.", []),
      ("unhideIndex", "(name)", "Lets plans use it again.", []),
      ("reIndex", "()", "Builds all indexes anew.", []),
      ("drop", "()", "Removes the collection with its indexes.", []),
      ("renameCollection", "(name, dropTarget)", "Gives the collection another name.", []),
      ("stats", "({scale})", "What the collection and its indexes take.", []),
      ("validate", "({full})", "Compares documents and indexes.", []),
      ("isCapped", "()", "Whether the oldest documents make room for new ones.", []),
      ("dataSize", "()", "The size of all documents, in bytes.", []),
      ("totalIndexSize", "()", "The size of all indexes, in bytes.", []),
    ])

  static let cursor = pages(
    "cursor", "cursor.",
    [
      ("sort", "({field: 1, …})", "Orders the documents: 1 upwards, -1 downwards.", []),
      ("limit", "(count)", "At most so many documents.", []),
      ("skip", "(count)", "Leaves the first ones out.", []),
      ("projection", "({field: 1, …})", "Only some fields.", []),
      ("hint", "(index)", "Makes the plan use an index, or {$natural: 1} for none.", []),
      ("collation", "({locale, strength})", "Compares texts as a language does.", []),
      ("explain", "(verbosity)", "The plan: 'executionStats' also tells what it cost.", []),
      ("toArray", "()", "All documents as an array.", []),
      ("forEach", "(function)", "Calls a function with each document.", []),
      ("map", "(function)", "Gives what a function makes of each document.", []),
      ("next", "()", "The next document.", []), ("hasNext", "()", "Whether there is one more.", []),
      ("count", "()", "How many match, without skip and limit.", []),
      ("itcount", "()", "How many are left, by reading them.", []),
      ("batchSize", "(count)", "How many documents are fetched at once.", []),
      ("maxTimeMS", "(milliseconds)", "Ends the query after so long.", []),
      (
        "readConcern", "(level)",
        "On a cluster: 'majority' and 'linearizable' show nothing that a failover can lose.", []
      ),
      (
        "readPref", "(mode)",
        "On a cluster: 'secondary' is answered by a follower, with what it has.", []
      ),
      ("pretty", "()", "Does nothing: documents are always laid out.", []),
      ("close", "()", "Gives the cursor up.", []),
    ])

  static let bulk = pages(
    "bulk writes", "bulk.",
    [
      (
        "insert", "(document)", "Adds an insertion to `db.collection.initializeOrderedBulkOp()`.",
        []
      ),
      (
        "find", "(filter)", "What the next updateOne(), update(), replaceOne(), delete() is about.",
        []
      ),
      ("execute", "()", "Runs all that was collected.", []),
    ])

  static let database = pages(
    "database", "db.",
    [
      ("getCollection", "(name)", "A collection whose name can't stand behind a dot.", []),
      ("getCollectionNames", "()", "The names of the collections.", []),
      ("getCollectionInfos", "(filter)", "The collections with their options.", []),
      (
        "createCollection", "(name, {capped, size, validator, timeseries, viewOn, pipeline})",
        "Makes a collection with options; without them the first document does.", []
      ),
      ("createView", "(name, source, pipeline)", "A collection that is what a pipeline gives.", []),
      ("getSiblingDB", "(name)", "Another database; `db` stays.", []),
      ("getName", "()", "The database's name.", []),
      ("dropDatabase", "()", "Removes the database with all collections.", []),
      ("runCommand", "(command)", "Runs a command of the server: {collStats: 'users'}.", []),
      ("adminCommand", "(command)", "The same in the database admin.", []),
      ("aggregate", "(pipeline)", "A pipeline without a collection: [{$documents: [...]}].", []),
      ("stats", "(scale)", "What the database takes.", []),
      ("serverStatus", "()", "Counters of the server.", []), ("currentOp", "()", "What runs.", []),
      (
        "setProfilingLevel", "(level, slowms)",
        "0 off, 1 slow operations, 2 all: see `show profile`.", []
      ),
      ("getProfilingStatus", "()", "Whether operations are noted.", []),
      ("createUser", "({user, pwd, roles})", "Makes a user. Everybody may do everything here.", []),
      ("version", "()", "The version of MongoDB that this is like.", []),
      ("hello", "()", "What the server is.", []),
      ("watch", "(pipeline)", "What changes in the whole database from here on.", []),
    ])

  static let transactions = pages(
    "transactions", "session.",
    [
      ("getDatabase", "(name)", "A database in the session `db.getMongo().startSession()`.", []),
      ("startTransaction", "()", "What follows in the session happens at once, or not at all.", []),
      ("commitTransaction", "()", "Makes it happen.", []),
      ("abortTransaction", "()", "Takes it back.", []),
      ("withTransaction", "(function)", "Runs a function in a transaction, and commits.", []),
      ("endSession", "()", "Ends the session; an open transaction is taken back.", []),
    ])
}
