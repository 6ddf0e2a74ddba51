import Workbench

extension GradingSupport {
  static var postgreSQL: GradingSupport {
    var support = GradingSupport()
    support.namesQuery =
      "SELECT oid::regclass::text FROM pg_class WHERE relkind = 'r' AND relnamespace NOT IN "
      + "('pg_catalog'::regnamespace, 'information_schema'::regnamespace) ORDER BY oid DESC;"
    support.tables = { names in
      names.map { name in
        Table(name: name, title: name, query: "TABLE \(name);") {
          "DELETE FROM \(name) WHERE ctid IN "
            + "(SELECT ctid FROM \(name) OFFSET \($0.lowerBound) LIMIT \($0.count));"
        }
      }
    }
    support.transaction = ("BEGIN;", "COMMIT;", "ROLLBACK;")
    return support
  }
}
