/// Empty tables for features that Loupe lacks: subscriptions and foreign servers. Client tools
/// query them.
extension SystemTables {
  static let absentTables: [SystemTable] = [
    absent(
      6100, "pg_subscription",
      "oid oid, subdbid oid, subskiplsn pg_lsn, subname name, subowner oid, subenabled bool,"
        + " subbinary bool,"
        + " substream bool, subtwophasestate char, subdisableonerr bool, subconninfo text,"
        + " subslotname name, subsynccommit text, subpublications _text"),
    absent(
      2328, "pg_foreign_data_wrapper",
      "oid oid, fdwname name, fdwowner oid, fdwhandler oid, fdwvalidator oid, fdwacl _aclitem,"
        + " fdwoptions _text"),
    absent(
      1417, "pg_foreign_server",
      "oid oid, srvname name, srvowner oid, srvfdw oid, srvtype text, srvversion text,"
        + " srvacl _aclitem, srvoptions _text"),
    absent(3118, "pg_foreign_table", "ftrelid oid, ftserver oid, ftoptions _text"),
    absent(1418, "pg_user_mapping", "oid oid, umuser oid, umserver oid, umoptions _text"),
    absent(
      3466, "pg_event_trigger",
      "oid oid, evtname name, evtevent name, evtowner oid, evtfoid oid, evtenabled char,"
        + " evttags _text"),
    absent(
      3596, "pg_seclabel", "objoid oid, classoid oid, objsubid int4, provider text, label text"),
    absent(
      2607, "pg_conversion",
      "oid oid, conname name, connamespace oid, conowner oid, conforencoding int4,"
        + " contoencoding int4, conproc oid, condefault bool"),
    absent(
      2602, "pg_amop",
      "oid oid, amopfamily oid, amoplefttype oid, amoprighttype oid, amopstrategy int2,"
        + " amoppurpose char, amopopr oid, amopmethod oid, amopsortfamily oid"),
    absent(
      2603, "pg_amproc",
      "oid oid, amprocfamily oid, amproclefttype oid, amprocrighttype oid, amprocnum int2,"
        + " amproc regproc"),
    absent(
      12_065, "pg_seclabels",
      "objoid oid, classoid oid, objsubid int4, objtype text, objnamespace oid, objname text,"
        + " provider text, label text"),
    absent(
      12_062, "pg_stat_ssl",
      "pid int4, ssl bool, version text, cipher text, bits int4, client_dn text,"
        + " client_serial numeric, issuer_dn text"),
    absent(
      12_063, "pg_stat_gssapi", "pid int4, gss_authenticated bool, principal text, encrypted bool"),
    absent(
      12_064, "pg_user_mappings",
      "umid oid, srvid oid, srvname name, umuser oid, usename name, umoptions _text"),
    absent(3576, "pg_transform", "oid oid, trftype oid, trflang oid, trffromsql oid, trftosql oid"),
  ]

  private static func absent(_ id: ObjectID, _ name: String, _ columns: String) -> SystemTable {
    SystemTable(id, name, columns) { _ in [] }
  }
}
