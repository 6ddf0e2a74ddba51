import DataFormats
import EngineAPI
import SQLSyntax

/// Imports the rows of a file into a table, using COPY within one transaction.
///
/// An existing table is used if it has every column of the file. Its column types then determine
/// how the values are parsed.
final class SQLLoader: BulkLoader {
  private static let savepoint = "import"

  let target: String
  let columns: [TableShape.Column]
  private(set) var inferredSettings: [InferredSetting] = []
  private var creation: String?
  private let copy: String
  /// The positions of the file's columns that are stored, which excludes generated ones.
  private var stored: [Int]
  /// Whether the user has an open transaction, which the import then joins.
  private let isInTransaction: Bool

  init(_ table: TableShape, in session: SQLSession) throws(EngineError) {
    let name = Self.qualified(table.name)
    let shown = Deparser.text(name)
    isInTransaction = session.transaction?.isExplicit == true
    target = "table \(shown)"
    let names = table.columns.map { Self.columnName($0.name) }
    stored = Array(names.indices)
    if let found = session.names.findRelation(name) {
      guard case .relation(let relation) = found, relation.kind == .table else {
        throw .sql(
          .wrongObjectType, "\"\(shown)\" exists and is not a table",
          hint: "`into NAME` makes a table of another name.")
      }
      let matched = try Self.columns(of: relation, for: table, names, shown)
      columns = matched
      inferredSettings = [
        InferredSetting("added to the rows that \(shown) has", otherwise: "into NAME")
      ]
      for (_, column) in relation.liveColumns where column.isGenerated {
        guard let index = matched.firstIndex(where: { $0.name == column.name }) else { continue }
        stored.removeAll { $0 == index }
        inferredSettings.append(
          InferredSetting("\(column.name) is generated, so its values are computed again"))
      }
    } else {
      columns = zip(names, table.columns).map { TableShape.Column($0, $1.type) }
      let parts = columns.map { "\(Deparser.quoted($0.name)) \(Self.typeName($0.type))" }
      creation = "CREATE TABLE \(shown) (\(parts.joined(separator: ", ")))"
      if let name = names.first(where: { !Self.isWord($0) }) {
        inferredSettings = [InferredSetting("queries must quote names: \(Deparser.quoted(name))")]
      }
    }
    let list = stored.map { [columns] in Deparser.quoted(columns[$0].name) }.joined(separator: ", ")
    let encoding = session.settings.clientEncoding == nil ? "" : " (ENCODING 'UTF8')"
    copy = "COPY \(shown) (\(list)) FROM STDIN\(encoding);\n"
  }

  /// Parses `table` or `schema.table`.
  fileprivate static func qualified(_ name: String) -> QualifiedName {
    let parts = name.split(separator: ".", maxSplits: 1).map { Identifier(folded(String($0))) }
    guard parts.count == 2 else { return QualifiedName(Identifier(folded(name))) }
    return QualifiedName(schema: parts[0], parts[1])
  }

  /// Folds a name to lowercase like an unquoted identifier, unless it needs quotes.
  fileprivate static func folded(_ name: String) -> String {
    isWord(name) ? String(decoding: name.utf8.map(ASCII.lowercased), as: UTF8.self) : name
  }

  /// A table cannot have a column with the name of a system column.
  fileprivate static func columnName(_ name: String) -> String {
    let isTaken = ["xmin", "xmax", "cmin", "cmax", "ctid", "tableoid"].contains(folded(name))
    return folded(name) + (isTaken ? "_" : "")
  }

  private static func isWord(_ name: String) -> Bool {
    name.utf8.allSatisfy { ASCII.isWord($0) || $0 >= 0x80 }
  }

  private static func columns(
    of relation: Relation, for table: TableShape, _ names: [String], _ shown: String
  ) throws(EngineError) -> [TableShape.Column] {
    var columns: [TableShape.Column] = []
    for (name, wanted) in zip(names, table.columns) {
      guard let index = relation.attribute(named: name) ?? relation.attribute(named: wanted.name)
      else {
        let known = relation.liveColumns.map(\.column.name).joined(separator: ", ")
        throw .sql(
          .undefinedColumn,
          "table \(shown) is there and has no column \"\(name)\", which the file has",
          hint: "`into NAME` makes a new table; DROP TABLE \(shown) makes room for this one.",
          detail: "Its columns are \(known).")
      }
      let column = relation.columns[index]
      columns.append(TableShape.Column(column.name, valueType(of: column.type, wanted.type)))
    }
    return columns
  }

  fileprivate static func typeName(_ type: ValueType) -> String {
    switch type {
    case .boolean: "boolean"
    case .integer: "bigint"
    case .decimal: "numeric"
    case .real: "double precision"
    case .date: "date"
    case .time: "time"
    case .timestamp: "timestamp"
    case .instant: "timestamptz"
    case .json: "jsonb"
    case .text: "text"
    }
  }

  /// The import type for a column. Types without a counterpart receive text and parse it.
  private static func valueType(of type: SQLType, _ found: ValueType) -> ValueType {
    switch type.id {
    case .bool: .boolean
    case .int2, .int4, .int8: .integer
    case .numeric: .decimal
    case .float4, .float8: found == .integer || found == .decimal ? found : .real
    case .date: .date
    case .time: .time
    case .timestamp: .timestamp
    case .timestamptz: found == .timestamp || found == .date ? found : .instant
    case .json, .jsonb: .json
    default: .text
    }
  }

  var setupStatements: [RawStatement] {
    let begin = isInTransaction ? "SAVEPOINT \(Self.savepoint)" : "BEGIN"
    return ([begin] + (creation.map { [$0] } ?? [])).map { .text($0) }
  }

  func statements(adding batch: RowBatch) throws(EngineError) -> [RawStatement] {
    let isStored = columns.indices.map(stored.contains)
    let (first, last) = (stored.first, columns.count - 1)
    var text = Array(copy.utf8)
    // An escaped byte takes two bytes, and a NULL with its delimiter and a line end four.
    text.append(atMost: 2 * batch.sizeBytes + 4 * batch.rowCount * batch.columnCount + 3) { line in
      try? batch.forEachCell { column, cell in
        if isStored[column] {
          if column != first { line.put(9) }
          CopyText.write(cell, to: &line)
        }
        if column == last { line.put(10) }
      }
      for byte in "\\.\n".utf8 { line.put(byte) }
    }
    return [.text(text)]
  }

  var finishStatements: [RawStatement] {
    [.text(isInTransaction ? "RELEASE SAVEPOINT \(Self.savepoint)" : "COMMIT")]
  }

  var rollbackStatements: [RawStatement] {
    isInTransaction
      ? [.text("ROLLBACK TO SAVEPOINT \(Self.savepoint)")] + finishStatements : [.text("ROLLBACK")]
  }
}

/// The name that `\import` gives a table, as SQL spells it.
package func importedName(_ name: String) -> String { Deparser.quoted(SQLLoader.folded(name)) }

/// The name that `\import` gives a column, as SQL spells it.
package func importedColumn(_ name: String) -> String {
  Deparser.quoted(SQLLoader.columnName(name))
}

/// The type that `\import` gives a column.
package func importedType(_ type: ValueType) -> String { SQLLoader.typeName(type) }

/// The table that `\export` reads, as SQL spells it; nil if the text is a query. A name means what
/// it means to `\import`, unless it has SQL's own quotes or a database.
package func exportedTable(named text: String) -> String? {
  guard let name = ExportedName.read(text) else { return nil }
  let isSQL = !text.hasPrefix("'") && (text.contains("\"") || text.count { $0 == "." } > 1)
  return isSQL ? text : Deparser.text(SQLLoader.qualified(name))
}
