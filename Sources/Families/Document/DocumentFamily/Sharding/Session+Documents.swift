import Cluster
import Core

extension DocumentCall {
  /// A collection as a script names it.
  static func place(of collection: String) -> String {
    "db.getCollection(\(JSON.string(collection).serialized()))"
  }
}

extension JSON {
  /// A script that gives back this value, in canonical Extended JSON.
  var script: String {
    "EJSON.parse(\(JSON.string(serialized()).serialized()), {relaxed: false})"
  }
}

extension Session {
  /// What a script gives back as a text of JSON.
  func json(_ script: String) throws(EngineError) -> JSON {
    guard case .value(.text(let text)) = try execute(script) else { return .null }
    return (try? JSON(parsing: text)) ?? .null
  }

  /// The documents of a collection that a filter finds.
  func documents(of collection: String, _ filter: JSON) throws(EngineError) -> JSON {
    let found = "\(DocumentCall.place(of: collection)).find(\(filter.script)).toArray()"
    return try json("EJSON.stringify(\(found), {relaxed: false})")
  }

  func insert(_ documents: [JSON], into collection: String) throws(EngineError) {
    if documents.isEmpty { return }
    let list = JSON.array(documents).script
    _ = try execute("\(DocumentCall.place(of: collection)).insertMany(\(list))")
  }
}
