/// A function of a bundled extension, with its OID in pg_proc.
struct ExtensionFunction: Sendable {
  var id: ObjectID
  var owner: String
  var definition: FunctionDefinition

  /// The first OID, above those of the system tables and below those of user objects.
  private static let firstID: ObjectID = 14_500

  static let all: [ExtensionFunction] = ExtensionLibrary.all
    .flatMap { bundle in bundle.functions.map { (bundle.name, $0) } }
    .enumerated().map {
      ExtensionFunction(id: firstID + ObjectID($0), owner: $1.0, definition: $1.1)
    }

  static func find(_ id: ObjectID) -> ExtensionFunction? {
    id >= firstID && id - firstID < all.count ? all[Int(id - firstID)] : nil
  }
}
