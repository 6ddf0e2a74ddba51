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

  static func name(_ source: TypeID, _ target: TypeID) -> String {
    "\(source.rawValue) \(target.rawValue)"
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

/// The contexts in which a cast may be applied, as in `pg_cast.castcontext`.
enum CoercionContext: Int, Comparable, Sendable {
  /// Applied automatically in any context, including operands and arguments.
  case implicit = 0
  /// Applied automatically only when a value is assigned to a column.
  case assignment = 1
  /// Applied only by CAST or `::`.
  case explicit = 2

  static func < (a: CoercionContext, b: CoercionContext) -> Bool { a.rawValue < b.rawValue }
}
