/// The keywords of CQL.
enum Keywords {
  /// Keywords that must be quoted to be used as identifiers.
  static let reserved: Set<String> = [
    "ADD", "ALLOW", "ALTER", "AND", "APPLY", "ASC", "AUTHORIZE", "BATCH", "BEGIN", "BY",
    "COLUMNFAMILY", "CREATE", "DELETE", "DESC", "DESCRIBE", "DROP", "ENTRIES", "EXECUTE", "FROM",
    "FULL", "GRANT", "IF", "IN", "INDEX", "INFINITY", "INSERT", "INTO", "IS", "KEYSPACE", "LIMIT",
    "MATERIALIZED", "MODIFY", "NAN", "NORECURSIVE", "NOT", "NULL", "ON", "OR", "ORDER", "PRIMARY",
    "RENAME", "REVOKE", "SCHEMA", "SELECT", "SET", "TABLE", "TO", "TOKEN", "TRUNCATE", "UNLOGGED",
    "UPDATE", "USE", "USING", "VIEW", "WHERE", "WITH", "TRUE", "FALSE",
  ]

  /// Keywords that can also be used as unquoted identifiers.
  static let unreserved: Set<String> = [
    "AGGREGATE", "AGGREGATES", "ALL", "ANN", "AS", "ASCII", "BIGINT", "BLOB", "BOOLEAN", "CALLED",
    "CAST", "CLUSTERING", "COMPACT", "CONTAINS", "COUNT", "COUNTER", "CUSTOM", "DATE", "DECIMAL",
    "DEFAULT", "DISTINCT", "DOUBLE", "DURATION", "EXISTS", "FILTERING", "FINALFUNC", "FLOAT",
    "FROZEN", "FUNCTION", "FUNCTIONS", "GROUP", "INET", "INITCOND", "INPUT", "INT", "JSON", "KEY",
    "KEYS", "KEYSPACES", "LANGUAGE", "LIKE", "LIST", "LOGIN", "MAP", "NOLOGIN", "NOSUPERUSER",
    "OPTIONS", "PARTITION", "PASSWORD", "PER", "PERMISSION", "PERMISSIONS", "REPLACE", "RETURNS",
    "ROLE", "ROLES", "SFUNC", "SMALLINT", "STATIC", "STORAGE", "STYPE", "SUPERUSER", "TABLES",
    "TEXT", "TIME", "TIMESTAMP", "TIMEUUID", "TINYINT", "TRIGGER", "TTL", "TUPLE", "TYPE", "TYPES",
    "UNSET", "USER", "USERS", "UUID", "VALUES", "VARCHAR", "VARINT", "VECTOR", "WRITETIME",
  ]

  /// All keywords, sorted, for spelling suggestions.
  static let all: [String] = reserved.union(unreserved).sorted()
}
