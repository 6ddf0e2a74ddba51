import Core
import SQLSyntax

/// What a driver has to know of a COPY before it runs.
extension SQLSession {
  /// - Parameter text: of the statement alone.
  func transfer(_ statement: Statement, _ text: [UInt8]) throws(EngineError) -> DataTransfer? {
    guard case .copy(let copy) = statement, case .standard = copy.endpoint else { return nil }
    let isIntoServer = copy.direction == .from
    var isBinary = false
    for option in copy.options where option.name.text == "format" {
      isBinary = option.value?.text == "binary"
    }
    if !isBinary { _ = try CopyText(copy.options) }
    switch copy.source {
    case .statement(let inner):
      let bound = try Binder(session: self).bindStatement(inner)
      return DataTransfer(
        isIntoServer: false, isBinary: isBinary,
        types: bound.columns.map { access.baseType(of: $0.type).id.rawValue },
        statement: isBinary ? Array((Deparser.text(inner) ?? "").utf8) : text)
    case .table(let name, let columns):
      let relation = try copiedRelation(name, isIntoServer: isIntoServer)
      let names = try copiedColumns(relation, columns)
      let list = names.map { Deparser.quoted($0) }.joined(separator: ", ")
      var plain = "SELECT \(list) FROM ONLY \(Deparser.text(name))"
      if isIntoServer {
        plain = "COPY \(Deparser.text(name)) \(names.isEmpty ? "" : "(\(list)) ")FROM STDIN"
        if let filter = copy.filter { plain += " WHERE \(Deparser.text(filter))" }
      }
      let types = names.compactMap { name in
        relation.attribute(named: name).map { relation.columns[$0].type }
      }
      return DataTransfer(
        isIntoServer: isIntoServer, isBinary: isBinary,
        types: types.map { access.baseType(of: $0).id.rawValue },
        statement: isBinary ? Array(plain.utf8) : text)
    }
  }
}
