import EngineAPI

/// Names that differ only in Unicode normalization are distinct in MongoDB, but equal in the
/// catalog and its journal. A second spelling is refused, because it would reach the wrong data.
extension Catalog {
  func checkSpelling(in command: BSONDocument, database: String) throws(EngineError) {
    guard hasUnicodeNames else { return }
    let command = command["explain"]?.document ?? command
    var values = [command.firstName ?? "", "to", "out", "index", "hint"].compactMap { command[$0] }
    values += (command["indexes"]?.array ?? []).compactMap { $0.document?["name"] }
    for (name, value) in command["pipeline"]?.stages ?? [] where name == "$out" || name == "$merge"
    {
      values.append(value.document?["into"] ?? value)
    }
    let texts = values.flatMap { $0.array ?? $0.document?.map(\.value) ?? [$0] }.compactMap(\.text)
    for text in [database] + texts + command.sourceNames
    where text.utf8.contains(where: { $0 >= 0x80 }) {
      let equivalent = collections.values.flatMap(\.names).filter { $0 == text }
      if equivalent.isEmpty || equivalent.contains(where: { $0.utf8.elementsEqual(text.utf8) }) {
        continue
      }
      throw .server(
        .invalidNamespace, "'\(text)' differs from an existing name only in Unicode normalization",
        hint: "Use the existing spelling, or choose another name.")
    }
  }
}

extension Collection {
  /// The names by which a command can refer to the collection, its database and its indexes.
  var names: [String] { [namespace.database, namespace.collection, name] + indexes.map(\.name) }
}
