import EngineAPI
import JavaScript

/// `sh`: the methods for a sharded cluster.
final class ShardingObject: HostObject {
  private unowned let shell: Shell

  init(_ shell: Shell) { self.shell = shell }

  let className = "Shard"

  /// A method whose arguments are the fields of a command, followed by an object of options.
  private static func command(_ fields: String...) -> NativeFunction {
    { call throws(ScriptError) in
      guard let shell = (call.this.object?.host as? ShardingObject)?.shell else {
        throw call.realm.typeError("this method needs sh")
      }
      var command: BSONDocument = [:]
      for (index, field) in fields.enumerated() where index == 0 || !call[index].isNullish {
        command.append(field, call[index].isNullish ? 1 : try shell.bson(call[index]))
      }
      try shell.add(call[fields.count], to: &command)
      return .object(try shell.script(try shell.run(command, in: "admin")))
    }
  }

  static var methods: KeyValuePairs<String, NativeFunction> {
    [
      "status": command("shardingStatus"), "listShards": command("listShards"),
      "enableSharding": command("enableSharding", "primaryShard"),
      "shardCollection": command("shardCollection", "key", "unique"),
      "splitAt": command("split", "middle"), "moveChunk": command("moveChunk", "find", "to"),
      "reshardCollection": command("reshardCollection", "key", "unique"),
      "addShard": command("addShard"),
      "help": UnsupportedMethod.help,
    ]
  }
}
