import JavaScript

/// Stubs for mongosh methods that Loupe does not support. Each throws an error that names it.
enum Refusal {
  static let sharding = "use \\topology to shard the data and to inspect the shards"
  static let searchIndexes = "search indexes need MongoDB Atlas; use $text with a text index"
  static let members = "`\\topology doc replicas` runs several nodes"
  static let membership = "use `\\join`, `\\leave` and the other cluster commands"
  static let encryption = "Loupe has no field-level encryption"
  static let server = "Loupe has no separate server to administer; see `\\help`"

  static func method(_ name: String, _ reason: String) -> NativeFunction {
    { call throws(ScriptFault) in
      throw call.realm.unsupported("\(name)() is not supported: \(reason)")
    }
  }

  /// Implements `db.help()` and the other `help()` methods.
  static var help: NativeFunction {
    { call throws(ScriptFault) in
      try call.realm.write(line: "\\help lists all methods; \\help NAME describes one")
      return .undefined
    }
  }
}

extension CollectionObject {
  static var refusing: KeyValuePairs<String, NativeFunction> {
    [
      "getShardDistribution": Refusal.method("getShardDistribution", Refusal.sharding),
      "getShardVersion": Refusal.method("getShardVersion", Refusal.sharding),
      "analyzeShardKey": Refusal.method("analyzeShardKey", Refusal.sharding),
      "configureQueryAnalyzer": Refusal.method("configureQueryAnalyzer", Refusal.sharding),
      "checkMetadataConsistency": Refusal.method("checkMetadataConsistency", Refusal.sharding),
      "createSearchIndex": Refusal.method("createSearchIndex", Refusal.searchIndexes),
      "createSearchIndexes": Refusal.method("createSearchIndexes", Refusal.searchIndexes),
      "getSearchIndexes": Refusal.method("getSearchIndexes", Refusal.searchIndexes),
      "updateSearchIndex": Refusal.method("updateSearchIndex", Refusal.searchIndexes),
      "dropSearchIndex": Refusal.method("dropSearchIndex", Refusal.searchIndexes),
      "help": Refusal.help,
    ]
  }
}

extension ReplicaSetObject {
  private static func refusal(_ name: String) -> NativeFunction {
    { call throws(ScriptFault) in
      let isCluster = try this(call).engine.isClusterClient
      return try Refusal.method(name, isCluster ? Refusal.membership : Refusal.members)(call)
    }
  }

  static var refusing: KeyValuePairs<String, NativeFunction> {
    [
      "add": refusal("rs.add"),
      "addArb": refusal("rs.addArb"),
      "remove": refusal("rs.remove"),
      "freeze": refusal("rs.freeze"),
      "syncFrom": refusal("rs.syncFrom"),
      "reconfigForPSASet": refusal("rs.reconfigForPSASet"),
      "help": Refusal.help,
    ]
  }
}

extension DatabaseObject {
  /// Builds a method that runs the command `name`, passing its arguments as `fields`, in order.
  private static func access(_ name: String, _ fields: [String] = []) -> NativeFunction {
    { call throws(ScriptFault) in
      let database = try this(call)
      let shell = database.shell
      var command: BSONDocument = [name: call[0].isNothing ? 1 : try shell.bson(call[0])]
      for (index, field) in fields.enumerated() where !call[index + 1].isNothing {
        command.append(field, try shell.bson(call[index + 1]))
      }
      if fields.isEmpty { try shell.add(call[1], to: &command) }
      return .object(try shell.script(try database.run(command)))
    }
  }

  /// Methods that manage users and roles.
  static var accessing: KeyValuePairs<String, NativeFunction> {
    [
      "changeUserPassword": access("updateUser", ["pwd"]),
      "dropAllUsers": access("dropAllUsersFromDatabase"),
      "revokeRolesFromUser": access("revokeRolesFromUser", ["roles"]),
      "updateRole": access("updateRole"), "dropRole": access("dropRole"),
      "dropAllRoles": access("dropAllRolesFromDatabase"),
      "grantRolesToRole": access("grantRolesToRole", ["roles"]),
      "revokeRolesFromRole": access("revokeRolesFromRole", ["roles"]),
      "grantPrivilegesToRole": access("grantPrivilegesToRole", ["privileges"]),
      "revokePrivilegesFromRole": access("revokePrivilegesFromRole", ["privileges"]),
      "getRole": { call throws(ScriptFault) in
        let database = try this(call)
        let reply = try database.run(["rolesInfo": try database.shell.bson(call[0])])
        guard let role = reply["roles"]?.array?.first else { return .null }
        return try database.shell.script(role)
      },
    ]
  }

  static var refusing: KeyValuePairs<String, NativeFunction> {
    [
      "createEncryptedCollection": Refusal.method("createEncryptedCollection", Refusal.encryption),
      "fsyncLock": Refusal.method("fsyncLock", Refusal.server),
      "fsyncUnlock": Refusal.method("fsyncUnlock", Refusal.server),
      "shutdownServer": Refusal.method("shutdownServer", "use `\\quit` to exit Loupe"),
      "rotateCertificates": Refusal.method("rotateCertificates", Refusal.server),
      "getLogComponents": Refusal.method("getLogComponents", Refusal.server),
      "setLogLevel": Refusal.method("setLogLevel", Refusal.server),
      "printShardingStatus": Refusal.method("printShardingStatus", Refusal.sharding),
      "printCollectionStats": { call throws(ScriptFault) in
        let database = try this(call)
        for info in try database.list(["listCollections": 1, "nameOnly": true]) {
          guard let name = info["name"]?.text, info["type"] != "view" else { continue }
          let stats = try database.run(["collStats": .string(name)])
          try call.realm.write(line: name)
          try call.realm.write(
            line: try call.realm.inspected(.object(try database.shell.script(stats))))
          try call.realm.write(line: "---")
        }
        return .undefined
      },
      "help": Refusal.help,
    ]
  }
}
