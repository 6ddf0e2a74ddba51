import EngineAPI

/// Translates between the IDs of a copied database's objects and their OIDs.
///
/// All databases share one catalog, so the copies of a template's objects need new IDs. SQL must
/// still see the template's OIDs, because rows and clients store them. Every SQL value of type
/// `oid`, `regclass` or the like holds an OID, as does the wire protocol. The catalog holds IDs.
///
///     ID    16500  16501  16502 │ 16503 and up: created after the copy
///     OID   16001  16390  16391 │ the same as the ID
///
/// Invariant: the map swaps each ID with its OID and leaves other numbers alone. It is therefore
/// its own inverse, and an OID that passes through the catalog comes back unchanged.
struct OIDMap: Sendable {
  /// The copies have consecutive IDs from this one on.
  private var firstID: ObjectID = 0
  /// Ascending, and all below ``firstID``.
  private var oids: [ObjectID] = []

  init() {}

  init(firstID: ObjectID, oids: [ObjectID]) { (self.firstID, self.oids) = (firstID, oids) }

  /// - Parameter text: see ``text``.
  init(text: String) {
    let numbers = text.split(separator: " ").compactMap { ObjectID($0) }
    self.init(firstID: numbers.first ?? 0, oids: Array(numbers.dropFirst()))
  }

  /// The first ID and then the OIDs, separated by spaces; nil if the map changes nothing.
  var text: String? {
    isIdentity ? nil : ([firstID] + oids).map(String.init).joined(separator: " ")
  }

  var isIdentity: Bool { oids.isEmpty }

  func oid(of id: ObjectID) -> ObjectID { swapped(id) }

  func id(of oid: ObjectID) -> ObjectID { swapped(oid) }

  /// An object's OID as a SQL value.
  func value(of id: ObjectID) -> SQLValue { .int(Int64(swapped(id))) }

  /// Translates a value, or the elements of an array, in either direction.
  func swapped(_ value: SQLValue) -> SQLValue {
    switch value {
    case .int(let number): return ObjectID(exactly: number).map(self.value(of:)) ?? value
    case .array(var array):
      array.elements = array.elements.map(swapped)
      return .array(array)
    default: return value
    }
  }

  private func swapped(_ number: ObjectID) -> ObjectID {
    guard !isIdentity else { return number }
    if number < firstID {
      let position = oids.partitionPoint { $0 < number }
      return position < oids.count && oids[position] == number
        ? firstID + ObjectID(position) : number
    }
    if number - firstID < oids.count { return oids[Int(number - firstID)] }
    // See CatalogReader.checkID and defaultID: these numbers contain the ID of their object.
    let (mark, shift): (ObjectID, ObjectID) = number >> 31 == 1 ? (1 << 31, 5) : (1 << 30, 11)
    guard number & mark != 0 else { return number }
    let holder = swapped((number - mark) >> shift)
    return holder < mark >> shift ? mark | holder << shift | number & (1 << shift - 1) : number
  }
}

extension TypeID {
  /// Whether its values, or their elements, are OIDs of objects that a database can hold.
  var holdsOIDs: Bool {
    switch BuiltinTypes.byID[self]?.elementID ?? self {
    case .oid, .oidvector, .regclass, .regtype, .regproc, .regprocedure, .regnamespace,
      .regcollation:
      true
    default: false
    }
  }
}

extension CatalogAccess {
  /// A built-in type needs no session, which may have ended while its rows are still being sent.
  func oid(of type: TypeID) -> ObjectID {
    type < .firstUserDefined ? type.rawValue : oids.oid(of: type.rawValue)
  }

  func type(withOID oid: ObjectID) -> TypeID {
    let id = TypeID(self.oid(of: TypeID(oid)))
    return typeInfo(id)?.id ?? id
  }
}
