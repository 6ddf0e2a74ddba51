import Core

/// A part of an item's value, such as a column, a document's field or a set's member.
public struct ItemField: Hashable, Sendable {
  /// Empty if the part has no name.
  public var name: String
  public var value: String

  public init(_ name: String, _ value: String) {
    self.name = name
    self.value = value
  }

  public var text: String { name.isEmpty ? value : "\(name): \(value)" }

  /// The members of an object, with nested ones under dotted names.
  public static func fields(of json: JSON, path: String = "") -> [ItemField] {
    switch json {
    case .string(let text): return [ItemField(path, text)]
    case .object(let members) where !members.isEmpty:
      return members.flatMap {
        fields(of: $0.value, path: path.isEmpty ? $0.name : "\(path).\($0.name)")
      }
    default: return [ItemField(path, json.serialized(spaced: true))]
    }
  }
}

/// The value that a cell of an ``ItemList`` shows the start of. It is computed only for a filter
/// or a changed row and, like its list, is valid only until the engine's next operation.
public struct WholeValue {
  /// The index of the cell.
  public var column: Int
  public var fields: () -> [ItemField]
  /// False if all rows have the same names, which a filter then ignores.
  public var searchesNames: Bool = true
  /// The fields of the version that this one replaced or was replaced by, if both are listed.
  public var otherVersion: () -> [ItemField]? = { nil }

  public init(column: Int, fields: @escaping () -> [ItemField]) {
    self.column = column
    self.fields = fields
  }

  /// A value without parts.
  public init(column: Int, bytes: [UInt8]) {
    self.init(column: column) { [ItemField("", String(decoding: bytes, as: UTF8.self))] }
  }
}

/// Text that a pane shows instead of a long cell, with the part that matters first.
public struct CellSummary: Equatable, Sendable {
  public var column: Int
  public var text: FigureText

  public init(column: Int, _ text: FigureText) {
    self.column = column
    self.text = text
  }
}
