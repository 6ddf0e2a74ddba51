import DocumentEngine
import EngineAPI
import RemoteClient
import Server

/// MongoDB's wire protocol, for the doc family.
public let mongoWire: WireProtocol = {
  let service = Service(
    family: "doc", protocolName: "MongoDB", port: 27017, makeHandler: { MongoHandler($0) },
    primaryURL: { "mongodb://\($0)/?directConnection=true" },
    variables: { host, port in
      // Frameworks append the database name, so the address ends after the port.
      let address = "mongodb://\(Service.address(host, port))"
      return [("MONGODB_URI", address), ("MONGO_URL", address)]
    },
    clusterVariables: { cluster in
      // With shards, each port is a mongos router, which belongs to no replica set.
      let isSharded = cluster.settings.contains { $0.lowercased().hasPrefix("shards=") }
      var address = "mongodb://\(cluster.list)" + (isSharded ? "" : "/?replicaSet=rs0")
      // Drivers refuse a list of standalone servers.
      if cluster.settings.first == "multileader", let first = cluster.all.first {
        address = "mongodb://\(first)"
      }
      return [("MONGODB_URI", address), ("MONGO_URL", address)]
    })
  var wire = WireProtocol(
    service: service, schemes: documentNames.schemes, makeClient: MongoDBClient.init,
    readOptions: MongoDBSettings.read)
  wire.optionSeparators = "&;"
  wire.harmlessOptions = MongoDBSettings.harmlessOptions
  wire.isStateless = true
  wire.hidesLockWaits = true
  // The order of a document's fields matters, but that of a command's reply does not.
  wire.comparable = { lines in
    JSON.rewriting(lines) { json in
      json["ok"] == nil || json["_id"] != nil
        ? json : json.sorted(removing: ["$clusterTime", "operationTime", "electionId", "opTime"])
    }
  }
  wire.localSessionSetup = { $0.isEmpty ? nil : "use \($0)" }
  wire.loadRules = MongoDBLoadRules()
  wire.importsFiles = true
  wire.catalog = CatalogQuery.all
  return wire
}()

extension CatalogQuery {
  fileprivate static let all = [
    CatalogQuery(
      "db.getCollectionNames()", each: { "db.createCollection(\(JSON.string($0).serialized()))" })
  ]
}
