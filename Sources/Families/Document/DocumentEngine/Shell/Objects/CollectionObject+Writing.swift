import EngineAPI
import JavaScript

/// Collection methods that insert, update and delete documents.
extension CollectionObject {
  /// Encodes a document for insertion. A missing `_id` is generated, stored first, and also set on
  /// the script's object.
  func withID(_ object: ScriptObject) throws(ScriptError) -> (BSONDocument, id: BSONValue) {
    let document = try shell.document(object)
    if let id = document["_id"] { return (document, id) }
    let id = BSONValue.objectID(shell.engine.makeObjectID())
    if object.deferred == nil || object.isArray {
      object.define("_id", shell.scalar(id))
    } else {
      var seen = document
      seen.append("_id", id)
      object.define(deferred: EncodedObject(seen, shell))
    }
    var writer = BSONWriter(capacity: document.sizeBytes + 20)
    writer.append("_id", id)
    document.withView { view in
      var elements = view.elements
      while let element = elements.next() { writer.append(element) }
    }
    return (writer.finish(), id)
  }

  /// Runs a command with a single write, and throws its write error, if any.
  func write(_ command: BSONDocument) throws(ScriptError) -> BSONDocument {
    let reply = try run(command)
    if let fault = reply["writeErrors"]?.array?.first?.document {
      throw shell.scriptError(writeError: fault)
    }
    return reply
  }

  /// The result of an update that did not upsert.
  static func result(matched: Int, modified: Int) -> BSONDocument {
    [
      "acknowledged": true, "insertedId": .null, "matchedCount": .integer(matched),
      "modifiedCount": .integer(modified), "upsertedCount": 0,
    ]
  }

  private static let commandOptions: Set<String> = [
    "writeConcern", "comment", "let", "ordered", "bypassDocumentValidation", "maxTimeMS",
  ]

  /// Builds an update or delete statement, `{q: …, u: …, multi: …}`, with its options.
  /// Command-level options are added to `command` instead.
  func statement(_ fields: BSONDocument, _ options: BSONDocument, into command: inout BSONDocument)
    -> BSONValue
  {
    var statement = fields
    for (name, value) in options {
      if Self.commandOptions.contains(name) {
        shell.add([name: value], to: &command)
      } else {
        // The server refuses an option that repeats one of the method's own fields.
        statement.append(name, name == "multi" || name == "upsert" ? .bool(value.isTrue) : value)
      }
    }
    return .document(statement)
  }

  static var writeMethods: KeyValuePairs<String, NativeFunction> {
    [
      "insertOne": { call throws(ScriptError) in
        let collection = try this(call)
        let given = try collection.shell.requireObject(call, 0, "Collection.insertOne")
        let (document, id) = try collection.withID(given)
        var command: BSONDocument = [
          "insert": .string(collection.name), "documents": .array([.document(document)]),
        ]
        try collection.shell.add(call[1], to: &command)
        _ = try collection.write(command)
        return .object(try collection.shell.script(["acknowledged": true, "insertedId": id]))
      },
      "insertMany": { call throws(ScriptError) in try insertMany(call) },
      "insert": { call throws(ScriptError) in try insertMany(call) },
      "updateOne": { call throws(ScriptError) in
        try update(call, isMulti: false, "Collection.updateOne")
      },
      "updateMany": { call throws(ScriptError) in
        try update(call, isMulti: true, "Collection.updateMany")
      },
      "replaceOne": { call throws(ScriptError) in
        try update(call, isMulti: false, "Collection.replaceOne")
      },
      "update": { call throws(ScriptError) in try update(call, isMulti: nil, "Collection.update") },
      "deleteOne": { call throws(ScriptError) in try delete(call, limit: 1, "Collection.deleteOne")
      },
      "deleteMany": { call throws(ScriptError) in
        try delete(call, limit: 0, "Collection.deleteMany")
      },
      "remove": { call throws(ScriptError) in try delete(call, limit: nil, "Collection.remove") },
    ]
  }

  private static func insertMany(_ call: Invocation) throws(ScriptError) -> ScriptValue {
    let collection = try this(call)
    let shell = collection.shell
    let given = try shell.requireObject(call, 0, "Collection.insertMany")
    var (command, ids, count) = try collection.insertion(of: given)
    try shell.add(call[1], to: &command)
    if count == 0 {
      throw shell.scriptError(
        .server(.invalidLength, "Invalid BulkOperation, Batch cannot be empty"),
        named: "MongoInvalidArgumentError")
    }
    let reply = try collection.runInBatches(command, field: "documents")
    if let faults = reply["writeErrors"]?.array, let first = faults.first?.document {
      let fault = shell.scriptError(writeError: first, named: "MongoBulkWriteError")
      if case .object(let thrown) = call.realm.thrown {
        thrown.define("writeErrors", try shell.script(.array(faults)))
        thrown.define(
          "result", .object(call.realm.object(["insertedCount": .number(reply["n"]?.double ?? 0)])))
      }
      throw fault
    }
    return .object(
      try shell.script(["acknowledged": true, "insertedIds": .document(ids)]))
  }

  /// Builds the `insert` command, and the `insertedIds` document for its result.
  private func insertion(of given: ScriptObject) throws(ScriptError)
    -> (command: BSONDocument, ids: BSONDocument, count: Int)
  {
    var (writer, ids, count) = (BSONWriter(), BSONWriter(), 0)
    writer.append("insert", .string(name))
    if let encoded = shell.encoded(given), encoded.isArrayOfDocumentsWithIDs {
      encoded.withView { list in
        writer.append("documents", list)
        var elements = list.elements
        while let element = elements.next() {
          if let id = element.view.field("_id") { ids.append(index: count, id) }
          count += 1
        }
      }
      return (writer.finish(), ids.finish(), count)
    }
    writer.begin("documents", .array)
    for value in given.isArray ? given.elements.array : [.object(given)] {
      guard case .object(let object) = value else {
        throw shell.invalidInputError("Argument \"docs\" must be an array of documents")
      }
      let (document, id) = try withID(object)
      writer.append(index: count, .document(document))
      ids.append(index: count, id)
      count += 1
    }
    return (writer.finish(), ids.finish(), count)
  }

  /// - Parameter isMulti: nil if the options decide.
  func updateCommand(_ call: Invocation, isMulti: Bool?, _ method: String) throws(ScriptError)
    -> BSONDocument
  {
    _ = try shell.requireObject(call, 0, method)
    _ = try shell.requireObject(call, 1, method)
    let update = try shell.bson(call[1])
    var fields: BSONDocument = ["q": try shell.filter(call[0]), "u": update]
    if let isMulti {
      try shell.check(update, isReplacement: method == "Collection.replaceOne")
      fields.append("multi", .bool(isMulti))
    }
    var command: BSONDocument = ["update": .string(name)]
    let statement = statement(fields, try shell.options(call[2]), into: &command)
    command.append("updates", .array([statement]))
    return command
  }

  /// - Parameter limit: nil if `justOne` decides, which is an option or the second argument.
  func deleteCommand(_ call: Invocation, limit: Int?, _ method: String) throws(ScriptError)
    -> BSONDocument
  {
    _ = try shell.requireObject(call, 0, method)
    let isFlag = limit == nil && call[1].object == nil
    var options = isFlag ? ["justOne": .bool(call[1].isTruthy)] : try shell.options(call[1])
    let count = limit ?? (options["justOne"]?.isTrue == true ? 1 : 0)
    if limit == nil { options = options.removing("justOne") }
    var command: BSONDocument = ["delete": .string(name)]
    let statement = statement(
      ["q": try shell.filter(call[0]), "limit": .integer(count)], options, into: &command)
    command.append("deletes", .array([statement]))
    return command
  }

  private static func update(_ call: Invocation, isMulti: Bool?, _ method: String)
    throws(ScriptError) -> ScriptValue
  {
    let collection = try this(call)
    let shell = collection.shell
    let command = try collection.updateCommand(call, isMulti: isMulti, method)
    let reply = try collection.write(command)
    let upserted = reply["upserted"]?.array ?? []
    let result: BSONDocument = [
      "acknowledged": true, "insertedId": upserted.first?.document?["_id"] ?? .null,
      "matchedCount": .integer((reply["n"]?.integer ?? 0) - upserted.count),
      "modifiedCount": .integer(reply["nModified"]?.integer ?? 0),
      "upsertedCount": .integer(upserted.count),
    ]
    return .object(try shell.script(result))
  }

  private static func delete(_ call: Invocation, limit: Int?, _ method: String) throws(ScriptError)
    -> ScriptValue
  {
    let collection = try this(call)
    let shell = collection.shell
    let reply = try collection.write(try collection.deleteCommand(call, limit: limit, method))
    return .object(
      try shell.script(["acknowledged": true, "deletedCount": reply["n"] ?? 0]))
  }

  // MARK: - findAndModify

  static var findAndModifyMethods: KeyValuePairs<String, NativeFunction> {
    [
      "findOneAndUpdate": { call throws(ScriptError) in
        try findAndModify(call, options: 2, "Collection.findOneAndUpdate")
      },
      "findOneAndReplace": { call throws(ScriptError) in
        try findAndModify(call, options: 2, "Collection.findOneAndReplace")
      },
      "findOneAndDelete": { call throws(ScriptError) in
        try findAndModify(call, options: 1, "Collection.findOneAndDelete")
      },
      "findAndModify": { call throws(ScriptError) in
        let collection = try this(call)
        var command: BSONDocument = ["findAndModify": .string(collection.name)]
        try collection.shell.add(call[0], to: &command)
        return try collection.shell.script(try collection.run(command)["value"] ?? .null)
      },
      "bulkWrite": { call throws(ScriptError) in
        let collection = try this(call)
        let options = try collection.shell.options(call[1])
        let bulk = BulkObject(collection, isOrdered: options["ordered"]?.isTrue ?? true)
        for operation in try call.realm.values(of: call[0]) { try bulk.add(operation) }
        return try bulk.execute(options: options.removing("ordered"))
      },
      "initializeOrderedBulkOp": { call throws(ScriptError) in
        BulkObject.make(try this(call), isOrdered: true)
      },
      "initializeUnorderedBulkOp": { call throws(ScriptError) in
        BulkObject.make(try this(call), isOrdered: false)
      },
    ]
  }

  private static func findAndModify(_ call: Invocation, options: Int, _ method: String)
    throws(ScriptError) -> ScriptValue
  {
    let collection = try this(call)
    let shell = collection.shell
    _ = try shell.requireObject(call, 0, method)
    var command: BSONDocument = [
      "findAndModify": .string(collection.name), "query": try shell.filter(call[0]),
    ]
    if options == 1 {
      command.append("remove", true)
    } else {
      _ = try shell.requireObject(call, 1, method)
      let update = try shell.bson(call[1])
      try shell.check(update, isReplacement: method == "Collection.findOneAndReplace")
      command.append("update", update)
    }
    let (isWhole, rest) = try shell.read(call[options], of: method) {
      (options) throws(EngineError) in
      if let fields = options.value("projection") { command.append("fields", fields) }
      let returnDocument = try options.choice("returnDocument", among: ["before", "after"])
      let (isNew, isOld) = (
        try options.flag("returnNewDocument"), try options.flag("returnOriginal")
      )
      if let returnsNew = returnDocument.map({ $0 == "after" }) ?? isNew ?? isOld.map(!) {
        command.append("new", .bool(returnsNew))
      }
      let flags = [try options.flag("includeResultMetadata"), try options.flag("rawResult")]
      return (flags.contains(true), options.remainder())
    }
    shell.add(rest, to: &command)
    let reply = try collection.run(command)
    return isWhole ? .object(try shell.script(reply)) : try shell.script(reply["value"] ?? .null)
  }
}

extension Shell {
  /// The server accepts both updates and replacements, so only the client can detect a mix-up.
  func check(_ update: BSONValue, isReplacement: Bool) throws(ScriptError) {
    let hasOperators = update.array != nil || update.document?.firstName?.hasPrefix("$") == true
    guard hasOperators == isReplacement else { return }
    throw invalidInputError(
      isReplacement
        ? "Replacement document must not contain atomic operators"
        : "Update document requires atomic operators")
  }
}
