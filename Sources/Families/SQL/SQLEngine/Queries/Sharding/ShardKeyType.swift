import EngineAPI

/// Turns the values of one type into the keys of the shard map. Equal values get equal keys, such
/// as 2 and 2.0, or `a` and `A` in citext, whatever the session's settings are.
///
/// Saved clusters have distributed their rows by these keys, so they must not change.
struct ShardKeyType: Equatable {
  /// A type with the same equality.
  private let id: TypeID
  /// An enum's keys are its labels.
  private var labels: [UserType.Label] = []
  /// False for a user-defined array, range or composite type, whose keys ALTER TYPE could change.
  private(set) var isSafe = true

  init(_ type: SQLType, _ session: any StorageContext) {
    switch type.comparedAs.forEquality {
    case .int2, .int4: id = .int8
    case .varchar, .name: id = .text
    case let other: id = other
    }
    guard id >= .firstUserDefined, let own = session.typeCatalog.userType(id) else { return }
    (labels, isSafe) = (own.labels, own.info.isEnumeration)
  }

  /// Whether the values that both types have get the same keys.
  static func == (a: Self, b: Self) -> Bool {
    guard a.id == b.id else { return false }
    return a.labels == b.labels
      || !a.labels.contains { own in
        b.labels.contains { $0.value == own.value && $0.name != own.name }
      }
  }

  /// Whether a greater value never has a smaller key.
  var keepsOrder: Bool {
    [.int8, .numeric, .float4, .float8, .date, .timestamp, .timestamptz].contains(id)
  }

  /// - Returns: nil for NULL and for the values that sort before all other keys.
  func key(of value: SQLValue, _ session: any StorageContext) throws(EngineError) -> String? {
    switch (value, id) {
    case (.null, _): return nil
    case (.int(let number), .int8): return String(number)
    case (.bool(let flag), _): return String(flag)
    case (.text(let text), .text): return String(decoding: text, as: UTF8.self)
    case (.text(let text), .citext):
      return String(decoding: CaseMapping.folded(text), as: UTF8.self)
    case (.text(var text), .bpchar):
      while text.last == UInt8(ascii: " ") { text.removeLast() }
      return String(decoding: text, as: UTF8.self)
    case (_, .numeric), (_, .float4), (_, .float8):
      let number = Double(try printed(value, as: id, session)) ?? .nan
      return number == -.infinity ? nil : String(number == 0 ? 0 : number)
    case (_, .date), (_, .timestamp), (_, .timestamptz):
      let text = try printed(value, as: id == .date ? .date : .timestamp, session)
      if text.hasPrefix("-") || text.hasSuffix("BC") { return nil }
      return text.dropFirst(4).first == "-" ? text : "infinity"
    case _ where !labels.isEmpty || [.uuid, .time, .inet, .cidr, .bytea].contains(id):
      return try printed(value, as: id, session)
    default:
      var bytes: [UInt8] = []
      KeyEncoding.append(value, as: id, to: &bytes)
      return try printed(.text(bytes), as: .bytea, session)
    }
  }

  private func printed(_ value: SQLValue, as type: TypeID, _ session: any StorageContext)
    throws(EngineError) -> String
  {
    var context = session.evaluation
    context.settings = SQLSettings()
    return String(decoding: try TextForm.printed(value, as: SQLType(type), &context), as: UTF8.self)
  }
}
