/// A type's object identifier (OID) in pg_type.
///
/// Built-in types have the same OIDs as in PostgreSQL. The catalog assigns IDs from
/// ``firstUserDefined`` upward to user-defined types and their array types.
struct TypeID: RawRepresentable, Hashable, Comparable, Sendable {
  let rawValue: UInt32
  /// For a domain over a built-in type, that type; otherwise 0. It is not part of the identity.
  private var baseValue: UInt16 = 0

  init(rawValue: UInt32) { self.rawValue = rawValue }
  init(_ rawValue: UInt32) { self.rawValue = rawValue }

  /// The ID of a domain.
  init(_ rawValue: UInt32, over type: TypeID) {
    self.rawValue = rawValue
    if type.base < .firstUserDefined { baseValue = UInt16(type.base.rawValue) }
  }

  /// The type whose order and equality apply to the values, which for a domain is its base type.
  ///
  /// The ID carries this, so that it is known inside arrays and rows and without a catalog. Stored
  /// IDs are plain numbers: see ``SessionAccess/resolved(_:)``.
  var base: TypeID { baseValue == 0 ? self : TypeID(UInt32(baseValue)) }

  static func == (a: TypeID, b: TypeID) -> Bool { a.rawValue == b.rawValue }

  func hash(into hasher: inout Hasher) { hasher.combine(rawValue) }

  /// The lowest ID that the catalog can assign.
  static let firstUserDefined = TypeID(16384)
  /// The lowest number of an extension's type. No type below it is a domain.
  static let firstBundled = TypeID(14000)

  static func < (a: TypeID, b: TypeID) -> Bool { a.rawValue < b.rawValue }
}

extension TypeID {
  static let none = TypeID(0)
  static let bool = TypeID(16)
  static let bytea = TypeID(17)
  static let internalChar = TypeID(18)
  static let xml = TypeID(142)
  static let point = TypeID(600)
  static let lineSegment = TypeID(601)
  static let path = TypeID(602)
  static let box = TypeID(603)
  static let polygon = TypeID(604)
  static let line = TypeID(628)
  static let circle = TypeID(718)
  static let macaddr = TypeID(829)
  static let macaddr8 = TypeID(774)
  static let tsvector = TypeID(3614)
  static let tsquery = TypeID(3615)
  static let regconfig = TypeID(3734)
  static let regdictionary = TypeID(3769)
  static let name = TypeID(19)
  static let int8 = TypeID(20)
  static let int2 = TypeID(21)
  /// A space-separated list of integers, used only in the system catalogs.
  static let int2vector = TypeID(22)
  static let int4 = TypeID(23)
  static let regproc = TypeID(24)
  static let text = TypeID(25)
  static let oid = TypeID(26)
  static let oidvector = TypeID(30)
  static let tid = TypeID(27)
  static let xid = TypeID(28)
  static let cid = TypeID(29)
  static let xid8 = TypeID(5069)
  static let snapshot = TypeID(5038)
  static let txidSnapshot = TypeID(2970)
  static let lsn = TypeID(3220)
  static let json = TypeID(114)
  static let float4 = TypeID(700)
  static let float8 = TypeID(701)
  static let unknown = TypeID(705)
  static let money = TypeID(790)
  static let cidr = TypeID(650)
  static let inet = TypeID(869)
  static let bpchar = TypeID(1042)
  static let varchar = TypeID(1043)
  static let date = TypeID(1082)
  static let time = TypeID(1083)
  static let timestamp = TypeID(1114)
  static let timestamptz = TypeID(1184)
  static let interval = TypeID(1186)
  static let timetz = TypeID(1266)
  static let bit = TypeID(1560)
  static let varbit = TypeID(1562)
  static let numeric = TypeID(1700)
  static let refcursor = TypeID(1790)
  static let regprocedure = TypeID(2202)
  static let regclass = TypeID(2205)
  static let regtype = TypeID(2206)
  static let regnamespace = TypeID(4089)
  static let regrole = TypeID(4096)
  static let uuid = TypeID(2950)
  static let jsonb = TypeID(3802)
  static let jsonpath = TypeID(4072)
  static let int4range = TypeID(3904)
  static let numrange = TypeID(3906)
  static let tsrange = TypeID(3908)
  static let tstzrange = TypeID(3910)
  static let daterange = TypeID(3912)
  static let int8range = TypeID(3926)
  static let int4multirange = TypeID(4451)
  static let nummultirange = TypeID(4532)
  static let tsmultirange = TypeID(4533)
  static let tstzmultirange = TypeID(4534)
  static let datemultirange = TypeID(4535)
  static let int8multirange = TypeID(4536)

  // Extension types. These IDs are fixed, whereas PostgreSQL assigns them at CREATE EXTENSION.
  static let citext = TypeID(14001)
  static let hstore = TypeID(14003)
  static let ltree = TypeID(14005)
  static let lquery = TypeID(14007)
  static let ltxtquery = TypeID(14009)
  static let vector = TypeID(14011)
  static let largeObject = TypeID(14041)

  // Pseudo-types, which appear in function signatures but are never stored.
  static let record = TypeID(2249)
  static let recordArray = TypeID(2287)
  static let cstring = TypeID(2275)
  static let any = TypeID(2276)
  static let anyArray = TypeID(2277)
  static let void = TypeID(2278)
  static let trigger = TypeID(2279)
  static let anyElement = TypeID(2283)
  static let anyNonArray = TypeID(2776)
  static let anyEnum = TypeID(3500)
  static let anyRange = TypeID(3831)
  static let anyMultirange = TypeID(4537)
  static let anyCompatible = TypeID(5077)
  static let anyCompatibleArray = TypeID(5078)
  static let anyCompatibleNonArray = TypeID(5079)
  static let anyCompatibleRange = TypeID(5080)
  static let anyCompatibleMultirange = TypeID(4538)

  static let textArray = TypeID(1009)

  /// Whether this is a polymorphic pseudo-type, which each call resolves to an actual type.
  var isPolymorphic: Bool { isElementPolymorphic || isCompatiblePolymorphic }

  /// Whether the type is in the `anyelement` family, whose arguments must all have the same type.
  var isElementPolymorphic: Bool {
    [.anyElement, .anyArray, .anyNonArray, .anyEnum, .anyRange, .anyMultirange].contains(self)
  }

  /// Whether the type is in the `anycompatible` family, whose arguments are coerced to a common
  /// type.
  var isCompatiblePolymorphic: Bool {
    [
      .anyCompatible, .anyCompatibleArray, .anyCompatibleNonArray, .anyCompatibleRange,
      .anyCompatibleMultirange,
    ].contains(self)
  }

  static let regcollation = TypeID(4191)

  static let aclitem = TypeID(1033)
}

/// The permanent identifier of a catalog object, like a PostgreSQL OID.
typealias ObjectID = UInt32
