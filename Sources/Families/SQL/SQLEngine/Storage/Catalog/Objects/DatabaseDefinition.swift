import Collations
import EngineAPI

/// A database: one row of pg_database.
///
/// All databases are stored in one catalog. A schema belongs to the database in which it was
/// created, and a session resolves names only in its own database. System schemas are shared.
///
///     postgres    public (2200) · app (16390)
///     template1   public (16001)
///     shop        public (16401)
///
/// **Source:** PostgreSQL 15, manual, "Managing Databases". **Differs:** `postgres`, `template0`
/// and `template1` cannot be renamed, and no other database can take their names.
struct DatabaseDefinition {
  /// A built-in database keeps its entry when it is dropped, and its ID when it is created again.
  enum State: String { case original, dropped, recreated }

  /// The ID of its catalog entry, which the system catalogs show.
  let oid: ObjectID
  var name: String
  var comment: String?
  var isTemplate = false
  var allowsConnections = true
  /// The maximum number of connections; -1 for no limit.
  var connectionLimit = -1
  var collation = Self.defaultLocale
  var characterType = Self.defaultLocale
  /// nil if the locale provider is libc.
  var icuLocale: String?
  /// The rules of the default collation, which follow from the three locales.
  var rules = CollationRules.bytes
  /// The text of its ``OIDMap``; nil if it was not copied, or was copied by an earlier release.
  var copiedOIDs: String?
  var state = State.original

  static let defaultLocale = "C"
  static let template1OID: ObjectID = 1
  static let template0OID: ObjectID = 4
  static let initialOID: ObjectID = 5

  /// The ID used by schemas, sessions and privileges: 0 for the initial database, else ``oid``.
  var id: ObjectID { oid == Self.initialOID ? 0 : oid }

  /// The collation `default`; nil if it compares bytes.
  var defaultCollation: Collation? {
    rules == .bytes ? nil : Collation(id: Collation.defaultID, rules: rules)
  }

  var isBuiltIn: Bool { oid < Catalog.firstUserID }

  static func oid(of id: ObjectID) -> ObjectID { id == 0 ? initialOID : id }

  init(oid: ObjectID, name: String) {
    self.oid = oid
    self.name = name
  }

  init(_ entry: CatalogEntry) {
    oid = entry.id
    name = entry.name
    comment = entry.comment
    isTemplate = entry[flag: "template"]
    allowsConnections = !entry[flag: "refuses connections"]
    connectionLimit = entry["connection limit"].flatMap { Int($0) } ?? -1
    // Locales that were stored without rules never took effect, and the indexes are in C order.
    if let stored = entry["collation rules"].flatMap({ UInt32($0) }) {
      rules = CollationRules(rawValue: stored)
      collation = entry["collation"] ?? Self.defaultLocale
      characterType = entry["character type"] ?? Self.defaultLocale
      icuLocale = entry["icu locale"]
    }
    copiedOIDs = entry["copied oids"]
    state = entry["state"].flatMap(State.init) ?? .original
  }

  var entry: CatalogEntry {
    var entry = CatalogEntry(id: oid, kind: .database, name: name)
    entry.comment = comment
    entry[flag: "template"] = isTemplate
    entry[flag: "refuses connections"] = !allowsConnections
    if connectionLimit >= 0 { entry["connection limit"] = String(connectionLimit) }
    if collation != Self.defaultLocale { entry["collation"] = collation }
    if characterType != Self.defaultLocale { entry["character type"] = characterType }
    entry["icu locale"] = icuLocale
    if rules != .bytes || [collation, characterType].contains(where: { $0 != Self.defaultLocale }) {
      entry["collation rules"] = String(rules.rawValue)
    }
    entry["copied oids"] = copiedOIDs
    if state != .original { entry["state"] = state.rawValue }
    return entry
  }

  /// The target of privileges and ownership.
  var securedObject: CatalogObject { .entry(CatalogEntry(id: id, kind: .database, name: name)) }
}

extension DatabaseDefinition {
  /// The schemas `public` of `template1` and `template0`.
  static let templateSchemas: [ObjectID] = [16_001, 16_004]

  /// The three databases that every catalog starts with, and the schemas of the two templates.
  /// A checkpoint stores one of them only if it has changed.
  static var builtInObjects: [CatalogObject] {
    var template1 = Self(oid: template1OID, name: "template1")
    (template1.isTemplate, template1.comment) = (true, "default template for new databases")
    var template0 = Self(oid: template0OID, name: "template0")
    (template0.isTemplate, template0.comment) = (true, "unmodifiable empty database")
    template0.allowsConnections = false
    var initial = Self(oid: initialOID, name: Catalog.defaultDatabaseName)
    initial.comment = "default administrative connection database"
    return [template1, template0, initial].map { .entry($0.entry) }
      + zip(templateSchemas, [template1OID, template0OID]).map {
        .schema(
          SchemaDefinition(id: $0, name: "public", comment: Catalog.publicComment, database: $1))
      }
  }

  static func isBuiltInObject(_ id: ObjectID) -> Bool {
    id == template1OID || id == template0OID || id == initialOID || templateSchemas.contains(id)
  }

  /// Whether an object is one of ``builtInObjects`` in its initial state.
  static func isUnchanged(_ object: CatalogObject) -> Bool {
    isBuiltInObject(object.id)
      && builtInObjects.contains { ObjectCodec.encoded($0) == ObjectCodec.encoded(object) }
  }
}
