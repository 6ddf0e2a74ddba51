import EngineAPI

extension Router {
  static let enrichRoutes: [(String, Handler)] = [
    ("PUT /_enrich/policy/:name", putPolicy), ("GET /_enrich/policy", policies),
    ("GET /_enrich/policy/:name", policies), ("DELETE /_enrich/policy/:name", deletePolicy),
    ("PUT,POST /_enrich/policy/:name/_execute", executePolicy),
  ]

  private static func policy(_ call: Call) throws(SearchError) -> EnrichPolicy {
    let name = call.arguments["name"] ?? ""
    guard let json = call.catalog.entries[EnrichPolicy.kind]?[name] else {
      throw SearchError(
        "resource_not_found_exception", "policy [\(name)] not found", status: 404)
    }
    return EnrichPolicy(name, json)
  }

  private static func putPolicy(_ call: Call) throws(SearchError) -> Response {
    let name = call.arguments["name"] ?? ""
    try IndexMaker.check(name: name)
    let policy = try EnrichPolicy(name, body: try call.body())
    guard call.catalog.entries[EnrichPolicy.kind]?[name] == nil else {
      throw SearchError("resource_already_exists_exception", "policy [\(name)] already exists")
    }
    try call.change(.entry(kind: EnrichPolicy.kind, name: name, policy.json))
    return Response(status: 200, acknowledged)
  }

  private static func policies(_ call: Call) -> Response {
    let names = call.arguments["name"]?.split(separator: ",").map(String.init)
    let found = (call.catalog.entries[EnrichPolicy.kind] ?? [:])
      .filter { names?.contains($0.key) ?? true }.sorted { $0.key < $1.key }
    return Response(
      status: 200,
      [
        "policies": .array(
          found.map { name, json in
            ["config": ["match": .object([.init("name", .string(name))] + json.members)]]
          })
      ])
  }

  private static func deletePolicy(_ call: Call) throws(SearchError) -> Response {
    let policy = try policy(call)
    try call.change(.entry(kind: EnrichPolicy.kind, name: policy.name, .null))
    if call.catalog.indices[policy.indexName] != nil {
      try call.change(.deleted(policy.indexName))
    }
    return Response(status: 200, acknowledged)
  }

  private static func executePolicy(_ call: Call) throws(SearchError) -> Response {
    if try call.url.flag("wait_for_completion") == false {
      try call.url.unsupported("wait_for_completion")
    }
    try policy(call).execute(call)
    return Response(status: 200, ["status": ["phase": "COMPLETE"]])
  }
}
