import EngineAPI
import RemoteClient
import Server
import WideColumnEngine

/// Cassandra's native protocol, for the cql family.
public let cqlWire: WireProtocol = {
  let service = Service(
    family: "cql", protocolName: "CQL", port: 9042, makeHandler: { CQLHandler($0) },
    hasAddressPerNode: true,
    variables: { host, port in
      [
        ("CASSANDRA_HOST", host), ("CASSANDRA_PORT", "\(port)"),
        ("CASSANDRA_CONTACT_POINTS", host), ("CQLSH_HOST", host), ("CQLSH_PORT", "\(port)"),
      ]
    })
  var wire = WireProtocol(
    service: service, schemes: wideColumnNames.schemes, makeClient: CQLClient.init,
    readOptions: ConnectionSettings.read)
  wire.isStateless = true
  // Completion offers the tables of the current keyspace.
  wire.mirrorSetup = { "USE \"\($0)\"" }
  wire.catalog = CatalogQuery.all
  return wire
}()

extension ConnectionSettings {
  fileprivate static let read: Reader = { (settings, options) throws(EngineError) in
    settings.address.path = try options.text("keyspace") ?? settings.address.path
    settings.responseTimeoutMilliseconds = try options.timeout(seconds: ["request_timeout"])
    // In cqlshrc, `certfile` is the authority, and `usercert` the client's certificate.
    try options.rename("certfile", to: "ca")
    try options.rename("validate", to: "verify_certs")
  }
}

extension CatalogQuery {
  fileprivate static let all = [
    CatalogQuery(
      "SELECT keyspace_name, table_name, column_name FROM system_schema.columns",
      // Cells are JSON strings, which are also valid quoted identifiers.
      all: { rows in
        Dictionary(grouping: rows) { [$0[0], $0[1]] }.values.sorted { $0[0][1] < $1[0][1] }
          .flatMap { table in
            let (keyspace, name) = (table[0][0], table[0][1])
            let columns = table.map { "\($0[2]) text" }.joined(separator: ", ")
            return [
              "CREATE KEYSPACE IF NOT EXISTS \(keyspace)"
                + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
              "CREATE TABLE \(keyspace).\(name) (\(columns), PRIMARY KEY (\(table[0][2])))",
            ]
          }
      })
  ]
}
