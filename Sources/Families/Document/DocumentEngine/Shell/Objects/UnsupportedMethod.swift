import JavaScript

/// Stubs for mongosh methods that Loupe does not support. Each throws an error that names it.
enum UnsupportedMethod {
  static let sharding = "\\topology shards the data, and \\view shards shows the distribution"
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
  /// Builds a method that runs the command `name`. Its arguments are the values of `fields`, where
  /// nil stands for an object of several fields, and then a write concern.
  private static func access(_ name: String, _ fields: String?...) -> NativeFunction {
    { call throws(ScriptError) in
      let database = try this(call)
      let shell = database.shell
      var command: BSONDocument = [name: 1]
      for (index, field) in fields.enumerated() where !call[index].isNullish {
        if let field {
          command.set(field, try shell.bson(call[index]))
        } else {
          try shell.add(call[index], to: &command)
        }
      }
      try shell.add(writeConcern: call[fields.count], to: &command)
      return .object(try shell.script(try database.run(command)))
    }
  }

  /// Like `access`, for a method whose first argument names a user or a role.
  private static func change(_ name: String, _ field: String?) -> NativeFunction {
    access(name, name, field)
  }

  /// Methods that manage users and roles.
  static var accessControlMethods: KeyValuePairs<String, NativeFunction> {
    [
      "updateUser": change("updateUser", nil), "changeUserPassword": change("updateUser", "pwd"),
      "dropUser": access("dropUser", "dropUser"),
      "dropAllUsers": access("dropAllUsersFromDatabase"),
      "grantRolesToUser": change("grantRolesToUser", "roles"),
      "revokeRolesFromUser": change("revokeRolesFromUser", "roles"),
      "updateRole": change("updateRole", nil), "dropRole": access("dropRole", "dropRole"),
      "dropAllRoles": access("dropAllRolesFromDatabase"),
      "grantRolesToRole": change("grantRolesToRole", "roles"),
      "revokeRolesFromRole": change("revokeRolesFromRole", "roles"),
      "grantPrivilegesToRole": change("grantPrivilegesToRole", "privileges"),
      "revokePrivilegesFromRole": change("revokePrivilegesFromRole", "privileges"),
      "getRole": { call throws(ScriptError) in
        let database = try this(call)
        var command: BSONDocument = ["rolesInfo": try database.shell.bson(call[0])]
        try database.shell.add(call[1], to: &command)
        let reply = try database.run(command)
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
          let scale = call[0].isNullish ? 1 : try database.shell.bson(call[0])
          let stats = try database.run(["collStats": .string(name), "scale": scale])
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
