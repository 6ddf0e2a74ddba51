import EngineAPI

/// Finds the handler for a request by its method and path.
struct Router: Sendable {
  typealias Handler = @Sendable (Call) throws(SearchError) -> Response

  private struct Route: Sendable {
    var methods: [String]
    var pattern: [String]
    var handler: Handler
  }

  /// The routes, keyed by their number of path segments.
  private var routes: [Int: [Route]] = [:]

  static let shared = Router(
    documentRoutes + bulkRoutes + searchRoutes + indexRoutes + maintenanceRoutes + copyRoutes
      + aliasRoutes + byQueryRoutes + clusterRoutes + catRoutes + routingCatRoutes + templateRoutes
      + dataStreamRoutes
      + lifecycleRoutes + ingestRoutes + enrichRoutes + searchTemplateRoutes + languageRoutes
      + evaluationRoutes + typedRoutes)

  /// The routes that take precedence on a node of a cluster.
  static let clustered = Router(clusterStatusRoutes + [("GET /_cat/nodes", nodeTable)])

  /// - Parameter list: patterns such as `GET,POST /:index/_search`, with their handlers. The first
  ///   match wins.
  private init(_ list: [(String, Handler)]) {
    for (text, handler) in list {
      let sides = text.split(separator: " ")
      let pattern = sides[1].split(separator: "/").map(String.init)
      routes[pattern.count, default: []].append(
        Route(
          methods: sides[0].split(separator: ",").map(String.init), pattern: pattern,
          handler: handler))
    }
  }

  /// The endpoint names in all routes, for tab completion.
  var paths: [String] {
    Set(
      routes.values.joined().flatMap { route in
        route.pattern.filter { $0.hasPrefix("_") }
      }
    ).sorted()
  }

  func find(_ request: RESTRequest) -> (Handler, [String: String])? {
    // A HEAD request falls back to the GET route.
    for method in request.method == "HEAD" ? ["HEAD", "GET"] : [request.method] {
      for route in routes[request.path.count] ?? [] where route.methods.contains(method) {
        if let arguments = Self.match(route.pattern, request.path) {
          return (route.handler, arguments)
        }
      }
    }
    return nil
  }

  private static func match(_ pattern: [String], _ path: [String]) -> [String: String]? {
    for (part, name) in zip(pattern, path) {
      // Index and type names cannot start with an underscore, as endpoints do.
      let fits =
        part == name || part == ":index" && (!name.hasPrefix("_") || name == "_all")
        || part == ":type" && !name.hasPrefix("_")
        || part != ":index" && part != ":type"
          && part.hasPrefix(":")
      guard fits else { return nil }
    }
    var arguments: [String: String] = [:]
    for (part, name) in zip(pattern, path) where part.hasPrefix(":") {
      arguments[String(part.dropFirst())] = name
    }
    return arguments
  }
}

/// The cluster and node names that are reported to clients.
enum ClusterNames {
  static let cluster = "loupe"
  static let node = "loupe"
  static let nodeID = "loupeloupeloupeloupeAA"

  /// The number of the only node in a routing table without a cluster.
  static let singleNode = -1

  static func name(of node: Int) -> String { node == singleNode ? Self.node : "n\(node + 1)" }

  static func id(of node: Int) -> String {
    node == singleNode ? nodeID : "loupeloupeloupeloupe" + name(of: node)
  }
}
