import EngineAPI
import UnicodeText

/// A changelog record that holds the state of one aggregation group.
///
/// | part | |
/// | --- | --- |
/// | key | `{"group":"tea","start":0}` |
/// | value | `{"keys":["tea"],"states":[[3]],"end":0}`; a tombstone for a deleted group |
struct GroupRecord {
  var key: QueryPipeline.GroupKey
  var group: QueryPipeline.Group?

  init(key: QueryPipeline.GroupKey, group: QueryPipeline.Group?) {
    self.key = key
    self.group = group
  }

  func message(now: Int64) -> Message {
    let key: JSON = ["group": .string(key.text.text), "start": .int(key.start)]
    let value = group.map { group -> JSON in
      [
        "keys": .array(group.keys.map(\.json)),
        "states": .array(group.states.map { .array($0.map(\.json)) }), "end": .int(group.end),
      ]
    }
    return Message(
      timestamp: now, key: Array(key.serialized().utf8),
      value: value.map { Array($0.serialized().utf8) })
  }

  init?(_ record: RecordCursor.View) {
    guard let bytes = record.key, let json = try? JSON(parsing: Array(bytes)),
      let text = json["group"]?.stringValue, case .number(let start)? = json["start"]
    else { return nil }
    key = QueryPipeline.GroupKey(text: ExactText(text), start: Int64(start) ?? 0)
    guard let value = record.value else { return }
    guard let json = try? JSON(parsing: Array(value)), case .array(let keys)? = json["keys"],
      case .array(let states)? = json["states"], case .number(let end)? = json["end"]
    else { return nil }
    group = QueryPipeline.Group(
      keys: keys.map(QueryValue.init),
      states: states.map { state in
        if case .array(let values) = state { values.map(QueryValue.init) } else { [] }
      }, end: Int64(end) ?? 0)
  }
}
