/// A type of Cypher's type system, such as `INTEGER | LIST<STRING NOT NULL>`, in normal form.
///
/// Invariants:
/// 1. `members` is sorted, and no member includes another one.
/// 2. Two types with the same values are therefore equal, and have the same ``name``.
///
/// **Source:** Neo4j, *Cypher Manual 5*, "Property, structural, and constructed values".
struct CypherType: Equatable, Sendable {
  /// The kinds of non-null values, in the order of the normal form.
  enum Kind: String, CaseIterable, Sendable {
    case boolean = "BOOLEAN", string = "STRING", integer = "INTEGER", float = "FLOAT"
    case date = "DATE", localTime = "LOCAL TIME", zonedTime = "ZONED TIME"
    case localDateTime = "LOCAL DATETIME", zonedDateTime = "ZONED DATETIME"
    case duration = "DURATION", point = "POINT", node = "NODE", relationship = "RELATIONSHIP"
    case map = "MAP", list = "LIST", path = "PATH", any = "ANY"

    fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

    /// Whether a property can hold a value of this kind, or a list of such values.
    var isStorable: Bool { rank <= Self.point.rank }
  }

  /// One alternative of a union.
  struct Member: Equatable, Sendable {
    let kind: Kind
    /// The element type of a list; empty for other kinds.
    fileprivate var elements: [CypherType] = []

    var element: CypherType? { elements.first }

    fileprivate func includes(_ other: Member) -> Bool {
      kind == .any
        || kind == other.kind && zip(elements, other.elements).allSatisfy { $0.includes($1) }
    }

    fileprivate var order: [Int] { [kind.rank] + (element?.order ?? []) }
  }

  let members: [Member]
  var isNullable: Bool

  static let nothing = CypherType(members: [], isNullable: false)
  static let null = CypherType(members: [], isNullable: true)
  static let string = CypherType(.string)
  static let map = CypherType(.map)
  static let number = CypherType(unionOf: [CypherType(.integer), CypherType(.float)])

  static let propertyValue = CypherType(
    unionOf: Kind.allCases.filter(\.isStorable).flatMap {
      [CypherType($0), CypherType(listOf: CypherType($0, isNullable: false))]
    })

  private init(members: [Member], isNullable: Bool) {
    (self.members, self.isNullable) = (members, isNullable)
  }

  /// - Parameter kind: `.list` means `LIST<ANY>`.
  init(_ kind: Kind, isNullable: Bool = true) {
    let member = Member(kind: kind, elements: kind == .list ? [CypherType(.any)] : [])
    self.init(members: [member], isNullable: isNullable)
  }

  init(listOf element: CypherType, isNullable: Bool = true) {
    self.init(members: [Member(kind: .list, elements: [element])], isNullable: isNullable)
  }

  init(unionOf types: [CypherType]) {
    var members: [Member] = []
    for member in types.flatMap(\.members) where !members.contains(where: { $0.includes(member) }) {
      members.removeAll(where: member.includes)
      members.append(member)
    }
    if Kind.allCases.dropLast().allSatisfy({ members.contains(CypherType($0).members[0]) }) {
      members = [Member(kind: .any)]
    }
    members.sort {
      $0.kind == $1.kind
        ? $0.order.lexicographicallyPrecedes($1.order) : $0.kind.rank < $1.kind.rank
    }
    self.init(members: members, isNullable: types.contains(where: \.isNullable))
  }

  /// The most precise type of a value.
  init(of value: GraphValue) {
    guard let kind = Kind(of: value) else {
      self = .null
      return
    }
    guard let values = value.typedElements else {
      self.init(kind, isNullable: false)
      return
    }
    let element = values.reduce(CypherType.nothing) { type, value in
      type.holds(value) ? type : CypherType(unionOf: [type, CypherType(of: value)])
    }
    self.init(listOf: element, isNullable: false)
  }

  private var order: [Int] { [members.count] + members.flatMap(\.order) + [isNullable ? 1 : 0] }

  private func includes(_ other: CypherType) -> Bool {
    (isNullable || !other.isNullable)
      && other.members.allSatisfy { member in members.contains { $0.includes(member) } }
  }

  /// The part of this type that a property can store, in a form that a constraint accepts.
  var storablePart: CypherType {
    let storable = Self.propertyValue.members.filter { member in
      members.contains { $0.includes(member) }
    }
    return CypherType(members: storable, isNullable: true)
  }

  func holds(_ value: GraphValue) -> Bool {
    guard let kind = Kind(of: value) else { return isNullable }
    return members.contains { member in
      guard let element = member.element, let values = value.typedElements else {
        return member.kind == kind || member.kind == .any
      }
      return values.allSatisfy(element.holds)
    }
  }

  var name: String {
    if members.isEmpty { return isNullable ? "NULL" : "NOTHING" }
    return members.map {
      $0.kind.rawValue + ($0.element.map { "<\($0.name)>" } ?? "") + (isNullable ? "" : " NOT NULL")
    }.joined(separator: " | ")
  }
}

extension CypherType.Kind {
  /// The kind of a value; nil for null.
  fileprivate init?(of value: GraphValue) {
    switch value {
    case .null: return nil
    case .boolean: self = .boolean
    case .integer: self = .integer
    case .float: self = .float
    case .text: self = .string
    case .list, .bytes: self = .list
    case .map: self = .map
    case .node: self = .node
    case .relationship: self = .relationship
    case .path: self = .path
    case .point: self = .point
    case .temporal(.date): self = .date
    case .temporal(.localTime): self = .localTime
    case .temporal(.time): self = .zonedTime
    case .temporal(.localDateTime): self = .localDateTime
    case .temporal(.dateTime): self = .zonedDateTime
    case .temporal(.duration): self = .duration
    }
  }
}

extension GraphValue {
  /// The values that decide the element type of a list. A byte array counts as a list of integers.
  fileprivate var typedElements: [GraphValue]? {
    switch self {
    case .list(let values): values
    case .bytes: [.integer(0)]
    default: nil
    }
  }
}
