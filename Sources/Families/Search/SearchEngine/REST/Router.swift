import EngineAPI

/// Finds what answers a request, by its method and path.
struct Router: Sendable {
  typealias Handler = @Sendable (Call) throws(SearchFault) -> Response

  private struct Route: Sendable {
    var methods: [String]
    var pattern: [String]
    var handler: Handler
  }

  /// By the number of parts of their paths.
  private var routes: [Int: [Route]] = [:]

  static let shared = Router(
    documentRoutes + bulkRoutes + searchRoutes + indexRoutes + upkeepRoutes + copyRoutes
      + aliasRoutes + byQueryRoutes + clusterRoutes + catRoutes + templateRoutes + dataStreamRoutes
      + lifecycleRoutes + ingestRoutes + enrichRoutes + searchTemplateRoutes + languageRoutes
      + judgingRoutes + typedRoutes)

  /// The routes that take precedence on a node of a cluster.
  static let clustered = Router(clusterStatusRoutes + clusterCatRoutes)

  /// - Parameter list: `GET,POST /:index/_search`, and what answers it; the first that fits counts.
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

  /// Paths of all routes, for completion.
  var paths: [String] {
    Set(
      routes.values.joined().flatMap { route in
        route.pattern.filter { $0.hasPrefix("_") }
      }
    ).sorted()
  }

  func find(_ request: RESTRequest) -> (Handler, [String: String])? {
    // HEAD asks whether GET would find something.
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
      // Names of indices and types don't begin like commands.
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

/// What clients ask for and one process has one of.
enum ClusterNames {
  static let cluster = "loupe"
  static let node = "loupe"
  static let nodeID = "loupeloupeloupeloupeAA"

  static func name(of node: Int) -> String { "n\(node + 1)" }

  static func id(of node: Int) -> String { "loupeloupeloupeloupe" + name(of: node) }
}
