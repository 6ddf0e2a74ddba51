/// A user-defined cast, created by CREATE CAST.
struct UserCast {
  /// The cast method, stored in `pg_cast.castmethod` as `f`, `i`, or `b`.
  enum Method: Equatable {
    case function(UInt32)
    case throughText
    /// WITHOUT FUNCTION. Both types have the same text format, so converting through text is
    /// sufficient.
    case relabel
  }

  let id: UInt32
  var source: TypeID
  var target: TypeID
  var context: CoercionContext
  var method: Method

  init(
    id: UInt32, source: TypeID, target: TypeID, context: CoercionContext, method: Method
  ) {
    self.id = id
    self.source = source
    self.target = target
    self.context = context
    self.method = method
  }

  init?(_ entry: CatalogEntry) {
    guard entry.kind == .cast, let source = entry["source"].flatMap({ UInt32($0) }),
      let target = entry["target"].flatMap({ UInt32($0) })
    else { return nil }
    id = entry.id
    self.source = TypeID(source)
    self.target = TypeID(target)
    context =
      switch entry["context"] {
      case "i": .implicit
      case "a": .assignment
      default: .explicit
      }
    if let function = entry["function"].flatMap({ UInt32($0) }) {
      method = .function(function)
    } else {
      method = entry[flag: "relabels"] ? .relabel : .throughText
    }
  }

  static func name(_ source: TypeID, _ target: TypeID) -> String {
    "\(source.rawValue) \(target.rawValue)"
  }

  /// - Parameter home: the ID of the database that contains the cast.
  func entry(in home: UInt32) -> CatalogEntry {
    var entry = CatalogEntry(
      id: id, kind: .cast, container: home, name: Self.name(source, target))
    entry["source"] = String(source.rawValue)
    entry["target"] = String(target.rawValue)
    entry["context"] = contextCode
    var needs = Set([source, target].filter { $0 >= .firstUserDefined }.map(\.rawValue))
    if case .function(let id) = method {
      entry["function"] = String(id)
      needs.insert(id)
    }
    entry[flag: "relabels"] = method == .relabel
    entry.requiredObjects = needs
    return entry
  }

  /// The coercion context as a `pg_cast.castcontext` code.
  var contextCode: String {
    switch context {
    case .implicit: "i"
    case .assignment: "a"
    case .explicit: "e"
    }
  }
}
