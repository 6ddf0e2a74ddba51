/// The type of a column or an expression: a type ID and a type modifier (typmod).
///
/// Modifiers are encoded as in PostgreSQL: n + 4 for `varchar(n)` and `char(n)`; `(p << 16 | s &
/// 0x7ff) + 4` for `numeric(p, s)`; p for `time(p)` and `timestamp(p)`; `fields << 16 | p` for
/// `interval`; n for `bit(n)`.
struct SQLType: Hashable, Sendable {
  var id: TypeID
  /// The type modifier; ``noModifier`` if there is none.
  var modifier: Int32
  /// nil for the default. Types that differ only in their collation are equal.
  var collation: Collation?

  static let noModifier: Int32 = -1

  init(_ id: TypeID, modifier: Int32 = Self.noModifier) {
    self.id = id
    self.modifier = modifier
  }

  static func == (a: SQLType, b: SQLType) -> Bool { a.id == b.id && a.modifier == b.modifier }

  func hash(into hasher: inout Hasher) { hasher.combine(id) }

  static let bool = SQLType(.bool)
  static let int2 = SQLType(.int2)
  static let int4 = SQLType(.int4)
  static let int8 = SQLType(.int8)
  static let float4 = SQLType(.float4)
  static let float8 = SQLType(.float8)
  static let numeric = SQLType(.numeric)
  static let text = SQLType(.text)
  static let name = SQLType(.name)
  static let bytea = SQLType(.bytea)
  static let oid = SQLType(.oid)
  static let date = SQLType(.date)
  static let timestamp = SQLType(.timestamp)
  static let timestamptz = SQLType(.timestamptz)
  static let interval = SQLType(.interval)
  static let jsonb = SQLType(.jsonb)
  static let json = SQLType(.json)
  static let record = SQLType(.record)
  /// The type of a string literal until its context determines one.
  static let unknown = SQLType(.unknown)

  /// The type `numeric(precision, scale)`.
  static func numeric(precision: Int, scale: Int) -> SQLType {
    SQLType(.numeric, modifier: Int32((precision << 16) | (scale & 0x7ff)) + 4)
  }
  static func varchar(_ count: Int) -> SQLType { SQLType(.varchar, modifier: Int32(count) + 4) }
  static func character(_ count: Int) -> SQLType { SQLType(.bpchar, modifier: Int32(count) + 4) }

  var isText: Bool {
    switch id {
    case .text, .varchar, .bpchar, .name, .citext, .unknown: true
    default: false
    }
  }
}
