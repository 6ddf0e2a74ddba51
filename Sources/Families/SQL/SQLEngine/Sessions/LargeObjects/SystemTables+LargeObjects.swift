/// The catalogs of large objects.
extension SystemTables {
  /// The OID of pg_largeobject. The binder substitutes the database's storage table once it exists.
  static let largeObjectPagesID: ObjectID = 2613

  static let largeObjectTables: [SystemTable] = [
    SystemTable(largeObjectPagesID, "pg_largeobject", "loid oid, pageno int4, data bytea") { _ in
      []
    },
    SystemTable(2995, "pg_largeobject_metadata", "oid oid, lomowner oid, lomacl _aclitem") {
      reader in
      let objects = reader.session.largeObjects
      return objects.all.map { id, owner in
        [
          .int(id), CatalogReader.id(owner),
          objects.existingEntry(of: id).map { reader.accessList($0.id) } ?? .null,
        ]
      }
    },
  ]
}
