import JavaScript

/// Stubs for mongosh methods that Loupe does not support. Each throws an error that names it.
enum UnsupportedMethod {
  static let sharding = "use \\topology to shard the data and to inspect the shards"
  static let searchIndexes = "search indexes need MongoDB Atlas; use $text with a text index"
  static let members = "`\\topology doc replicas` runs several nodes"
  static let membership = "use `\\join`, `\\leave` and the other cluster commands"
  static let encryption = "Loupe has no field-level encryption"
  static let server = "Loupe has no separate server to administer; see `\\help`"

  static func method(_ name: String, _ reason: String) -> NativeFunction {
    { call throws(ScriptError) in
      throw call.realm.unsupported("\(name)() is not supported: \(reason)")
    }
  }

  /// Implements `db.help()` and the other `help()` methods.
  static var help: NativeFunction {
    { call throws(ScriptError) in
      try call.realm.write(line: "\\help lists all methods; \\help NAME describes one")
      return .undefined
    }
  }
}

extension CollectionObject {
  static var unsupportedMethods: KeyValuePairs<String, NativeFunction> {
    [
      "getShardDistribution": UnsupportedMethod.method(
        "getShardDistribution", UnsupportedMethod.sharding),
      "getShardVersion": UnsupportedMethod.method("getShardVersion", UnsupportedMethod.sharding),
      "analyzeShardKey": UnsupportedMethod.method("analyzeShardKey", UnsupportedMethod.sharding),
      "configureQueryAnalyzer": UnsupportedMethod.method(
        "configureQueryAnalyzer", UnsupportedMethod.sharding),
      "checkMetadataConsistency": UnsupportedMethod.method(
        "checkMetadataConsistency", UnsupportedMethod.sharding),
      "createSearchIndex": UnsupportedMethod.method(
        "createSearchIndex", UnsupportedMethod.searchIndexes),
      "createSearchIndexes": UnsupportedMethod.method(
        "createSearchIndexes", UnsupportedMethod.searchIndexes),
      "getSearchIndexes": UnsupportedMethod.method(
        "getSearchIndexes", UnsupportedMethod.searchIndexes),
      "updateSearchIndex": UnsupportedMethod.method(
        "updateSearchIndex", UnsupportedMethod.searchIndexes),
      "dropSearchIndex": UnsupportedMethod.method(
        "dropSearchIndex", UnsupportedMethod.searchIndexes),
      "help": UnsupportedMethod.help,
    ]
  }
}

extension ReplicaSetObject {
  private static func unsupportedMethod(_ name: String) -> NativeFunction {
    { call throws(ScriptError) in
      let isCluster = try this(call).engine.isClusterClient
      return try UnsupportedMethod.method(
        name, isCluster ? UnsupportedMethod.membership : UnsupportedMethod.members)(call)
    }
  }

  static var unsupportedMethods: KeyValuePairs<String, NativeFunction> {
    [
      "add": unsupportedMethod("rs.add"),
      "addArb": unsupportedMethod("rs.addArb"),
      "remove": unsupportedMethod("rs.remove"),
      "freeze": unsupportedMethod("rs.freeze"),
      "syncFrom": unsupportedMethod("rs.syncFrom"),
      "reconfigForPSASet": unsupportedMethod("rs.reconfigForPSASet"),
      "help": UnsupportedMethod.help,
    ]
  }
}

extension DatabaseObject {
  /// Builds a method that runs the command `name`, passing its arguments as `fields`, in order.
  private static func access(_ name: String, _ fields: [String] = []) -> NativeFunction {
    { call throws(ScriptError) in
      let database = try this(call)
      let shell = database.shell
      var command: BSONDocument = [name: call[0].isNullish ? 1 : try shell.bson(call[0])]
      for (index, field) in fields.enumerated() where !call[index + 1].isNullish {
        command.append(field, try shell.bson(call[index + 1]))
      }
      if fields.isEmpty { try shell.add(call[1], to: &command) }
      return .object(try shell.script(try database.run(command)))
    }
  }

  /// Methods that manage users and roles.
  static var accessControlMethods: KeyValuePairs<String, NativeFunction> {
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
      "getRole": { call throws(ScriptError) in
        let database = try this(call)
        let reply = try database.run(["rolesInfo": try database.shell.bson(call[0])])
        guard let role = reply["roles"]?.array?.first else { return .null }
        return try database.shell.script(role)
      },
    ]
  }

  static var unsupportedMethods: KeyValuePairs<String, NativeFunction> {
    [
      "createEncryptedCollection": UnsupportedMethod.method(
        "createEncryptedCollection", UnsupportedMethod.encryption),
      "fsyncLock": UnsupportedMethod.method("fsyncLock", UnsupportedMethod.server),
      "fsyncUnlock": UnsupportedMethod.method("fsyncUnlock", UnsupportedMethod.server),
      "rotateCertificates": UnsupportedMethod.method(
        "rotateCertificates", UnsupportedMethod.server),
      "getLogComponents": UnsupportedMethod.method("getLogComponents", UnsupportedMethod.server),
      "setLogLevel": UnsupportedMethod.method("setLogLevel", UnsupportedMethod.server),
      "printShardingStatus": UnsupportedMethod.method(
        "printShardingStatus", UnsupportedMethod.sharding),
      "printCollectionStats": { call throws(ScriptError) in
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
      "help": UnsupportedMethod.help,
    ]
  }
}
