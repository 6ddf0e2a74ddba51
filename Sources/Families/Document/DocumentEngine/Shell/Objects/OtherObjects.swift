import EngineAPI
import JavaScript

/// `db.getMongo()`, `new Mongo()`: the server that all databases are on.
final class ConnectionObject: HostObject {
  private let shell: Shell
  private let connection: Connection

  private init(_ shell: Shell, _ connection: Connection) {
    self.shell = shell
    self.connection = connection
  }

  static func make(_ shell: Shell, _ connection: Connection) -> ScriptObject {
    shell.realm.object(
      of: ConnectionObject(shell, connection), prototype: shell.prototype(.connection))
  }

  let className = "Mongo"

  func inspected(in realm: Realm) -> String? { "mongodb://loupe" }

  /// Says something for all commands that follow.
  private func set(_ field: String, _ value: BSONValue?) {
    connection.defaults.removeAll { $0.field == field }
    if let value { connection.defaults.append((field, value)) }
    // What runs without a script knows none of it.
    shell.calls.forget()
  }

  private static func this(_ call: Invocation) throws(ScriptFault) -> ConnectionObject {
    guard let connection = call.this.object?.host as? ConnectionObject else {
      throw call.realm.typeError("this method needs a connection")
    }
    return connection
  }

  static var methods: KeyValuePairs<String, NativeFunction> {
    [
      "getDB": { call throws(ScriptFault) in
        let own = try this(call)
        return .object(own.shell.database(try call.realm.text(of: call[0]), own.connection))
      },
      "getDBs": { call throws(ScriptFault) in
        let own = try this(call)
        return .object(try own.shell.script(try own.shell.run(["listDatabases": 1], in: "admin")))
      },
      "getDBNames": { call throws(ScriptFault) in
        let own = try this(call)
        let names = try own.shell.databaseSizes().map { ScriptValue.string($0.name) }
        return .object(try call.realm.array(names))
      },
      "startSession": { call throws(ScriptFault) in
        let own = try this(call)
        var options: BSONDocument = [:]
        try own.shell.add(call[0], to: &options)
        let session = SessionObject(own.shell)
        session.connection.client.isCausal = options["causalConsistency"]?.isTrue ?? true
        if own.shell.engine.isClusterClient {
          session.connection.defaults = own.connection.defaults
          for (name, value) in options where name.hasSuffix("Concern") || name == "readPreference" {
            let field = name == "readPreference" ? "$" + name : name
            session.connection.defaults.removeAll { $0.field == field }
            session.connection.defaults.append((field, value))
          }
        }
        return .object(call.realm.object(of: session, prototype: own.shell.prototype(.session)))
      },
      "setReadPref": { call throws(ScriptFault) in
        let own = try this(call)
        own.set("$readPreference", try own.shell.readPreference(call))
        return .undefined
      },
      "setReadConcern": { call throws(ScriptFault) in
        let own = try this(call)
        own.set(
          "readConcern", call[0].isNothing ? nil : ["level": try own.shell.bson(call[0])])
        return .undefined
      },
      "setWriteConcern": { call throws(ScriptFault) in
        let own = try this(call)
        var concern: BSONDocument = [:]
        if case .object = call[0] {
          try own.shell.add(call[0], to: &concern)
        } else if !call[0].isNothing {
          concern.append("w", try own.shell.bson(call[0]))
          if !call[1].isNothing { concern.append("wtimeout", try own.shell.bson(call[1])) }
        }
        own.set("writeConcern", concern.isEmpty ? nil : .document(concern))
        return .undefined
      },
      "getReadPrefMode": { call throws(ScriptFault) in
        let mode = try this(call).connection.defaults.first { $0.field == "$readPreference" }
        return .string(mode?.value.document?["mode"]?.text ?? "primary")
      },
      "close": { _ in .undefined },
    ]
  }
}

/// `db.users.explain().find(…)`: the plan in place of the answer.
final class ExplainableObject: HostObject {
  private let collection: CollectionObject
  private let verbosity: String

  private init(_ collection: CollectionObject, _ verbosity: String) {
    self.collection = collection
    self.verbosity = verbosity
  }

  static func make(_ collection: CollectionObject, verbosity: String) -> ScriptValue {
    let shell = collection.shell
    return .object(
      shell.realm.object(
        of: ExplainableObject(collection, verbosity), prototype: shell.prototype(.explainable)))
  }

  let className = "Explainable"

  /// A method that makes a command and has it explained.
  private static func explaining(
    _ make: @escaping (Invocation, Shell, String) throws(ScriptFault) -> BSONDocument
  ) -> NativeFunction {
    { call throws(ScriptFault) in
      guard let own = call.this.object?.host as? ExplainableObject else {
        throw call.realm.typeError("this method needs an explainable collection")
      }
      let shell = own.collection.shell
      let command = try make(call, shell, own.collection.name)
      return .object(
        try shell.script(
          try own.collection.run([
            "explain": .document(command), "verbosity": .string(own.verbosity),
          ])))
    }
  }

  private static func change(_ field: String, _ statement: BSONDocument, _ name: String)
    -> BSONDocument
  {
    [String(field.dropLast()): .string(name), field: .array([.document(statement)])]
  }

  static var methods: KeyValuePairs<String, NativeFunction> {
    [
      "find": explaining { call, shell, name throws(ScriptFault) in
        var command: BSONDocument = ["find": .string(name), "filter": try shell.filter(call[0])]
        if !call[1].isNothing { command.append("projection", try shell.bson(call[1])) }
        return command
      },
      "aggregate": explaining { call, shell, name throws(ScriptFault) in
        ["aggregate": .string(name), "pipeline": try shell.bson(call[0]), "cursor": [:]]
      },
      "count": explaining { call, shell, name throws(ScriptFault) in
        ["count": .string(name), "query": try shell.filter(call[0])]
      },
      "distinct": explaining { call, shell, name throws(ScriptFault) in
        [
          "distinct": .string(name), "key": try shell.bson(call[0]),
          "query": try shell.filter(call[1]),
        ]
      },
      "update": explaining { call, shell, name throws(ScriptFault) in
        change("updates", ["q": try shell.filter(call[0]), "u": try shell.bson(call[1])], name)
      },
      "remove": explaining { call, shell, name throws(ScriptFault) in
        change("deletes", ["q": try shell.filter(call[0]), "limit": 0], name)
      },
    ]
  }
}

/// `db.users.getPlanCache()`
final class PlanCacheObject: HostObject {
  private let collection: CollectionObject

  private init(_ collection: CollectionObject) { self.collection = collection }

  static func make(_ collection: CollectionObject) -> ScriptValue {
    let shell = collection.shell
    return .object(
      shell.realm.object(of: PlanCacheObject(collection), prototype: shell.prototype(.planCache)))
  }

  let className = "PlanCache"

  private static func this(_ call: Invocation) throws(ScriptFault) -> CollectionObject {
    guard let cache = call.this.object?.host as? PlanCacheObject else {
      throw call.realm.typeError("this method needs a plan cache")
    }
    return cache.collection
  }

  static var methods: KeyValuePairs<String, NativeFunction> {
    [
      "clear": { call throws(ScriptFault) in
        let collection = try this(call)
        return .object(
          try collection.shell.script(
            try collection.run(["planCacheClear": .string(collection.name)])))
      },
      "list": { call throws(ScriptFault) in
        let collection = try this(call)
        let found = try collection.database.list([
          "aggregate": .string(collection.name), "pipeline": [["$planCacheStats": [:]]],
          "cursor": [:],
        ])
        var entries: [ScriptValue] = []
        for entry in found { entries.append(.object(try collection.shell.script(entry))) }
        return .object(try call.realm.array(entries))
      },
    ]
  }
}

extension Shell {
  /// What `readPref(mode, tags)` asks for.
  func readPreference(_ call: Invocation) throws(ScriptFault) -> BSONValue {
    let modes = ["primary", "primaryPreferred", "secondary", "secondaryPreferred", "nearest"]
    guard case .string(let mode) = call[0], modes.contains(mode) else {
      let text = call[0].isNothing ? "undefined" : try realm.text(of: call[0])
      throw refusal(
        EngineError(
          "MongoInvalidArgumentError", .usage, "Invalid read preference mode \"\(text)\"",
          hint: NearestName.hint(text, among: modes)),
        named: "MongoInvalidArgumentError")
    }
    if case .object = call[1] {
      throw realm.unsupported("read preference tags are not supported")
    }
    return ["mode": .string(mode)]
  }
}
