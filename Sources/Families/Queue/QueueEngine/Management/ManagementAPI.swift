import EngineAPI

/// The commonly used part of RabbitMQ's management HTTP API: authentication and routing.
///
/// A request is one step of the broker, so it is logged, replayed and undone like any command.
///
/// **Source:** the HTTP API reference and the responses of RabbitMQ 3.10.8.
enum ManagementAPI {
  /// The access level that a route requires. Every route also requires one of the management tags.
  enum Access: Sendable {
    /// Users with permissions in the route's virtual host, if it has one. Monitors may read all.
    case member
    case policymaker, monitor, administrator
  }

  /// A method and a path below `/api`, in which `:name` is a placeholder for a segment.
  struct Route: Sendable {
    /// A `GET` returns JSON, to which the listing parameters apply.
    enum Action: Sendable {
      case read(@Sendable (ManagementCall) throws(EngineError) -> JSON)
      case write(@Sendable (ManagementCall) throws(EngineError) -> ManagementResponse)
    }

    let method: String
    let pattern: [String]
    let access: Access
    let action: Action

    static func get(
      _ path: String, _ access: Access = .member,
      _ read: @escaping @Sendable (ManagementCall) throws(EngineError) -> JSON
    ) -> Route {
      Route(method: "GET", pattern: pattern(path), access: access, action: .read(read))
    }

    static func on(
      _ method: String, _ path: String, _ access: Access = .member,
      _ write: @escaping @Sendable (ManagementCall) throws(EngineError) -> ManagementResponse
    ) -> Route {
      Route(method: method, pattern: pattern(path), access: access, action: .write(write))
    }

    private static func pattern(_ path: String) -> [String] {
      ["api"] + path.split(separator: "/").map(String.init)
    }

    /// The named segments; nil if the path does not match. Only an exchange's name may be empty.
    func match(_ path: [String]) -> [String: String]? {
      guard path.count == pattern.count else { return nil }
      var segments: [String: String] = [:]
      for (part, segment) in zip(pattern, path) {
        if part.hasPrefix(":"), !segment.isEmpty || part == ":exchange" {
          segments[String(part.dropFirst())] = segment
        } else if part != segment {
          return nil
        }
      }
      return segments
    }
  }

  private static let routes =
    statusRoutes + queueRoutes + exchangeRoutes + bindingRoutes + definitionRoutes

  /// - Throws: only errors that the host must see. All others become responses.
  static func run(_ request: ManagementRequest, _ engine: QueueEngine) throws(EngineError)
    -> Outcome
  {
    do throws(EngineError) { return try respond(to: request, engine).outcome } catch {
      guard let response = ManagementResponse(error) else { throw error }
      return response.outcome
    }
  }

  private static func respond(to request: ManagementRequest, _ engine: QueueEngine)
    throws(EngineError) -> ManagementResponse
  {
    let path = request.path
    let matches = routes.compactMap { route in route.match(path).map { (route, $0) } }
    guard !matches.isEmpty else { throw .objectNotFound }
    let method = request.method == "HEAD" ? "GET" : request.method
    guard let (route, segments) = matches.first(where: { $0.0.method == method }) else {
      let methods = matches.flatMap { $0.0.method == "GET" ? ["HEAD", "GET"] : [$0.0.method] }
      let allowed = (methods + ["OPTIONS"]).joined(separator: ", ")
      return ManagementResponse(method == "OPTIONS" ? 200 : 405, headers: [("allow", allowed)])
    }
    guard engine.broker.metadata.accepts(password: request.password, of: request.user),
      let user = engine.broker.metadata.users[request.user]
    else { return .loginFailed }
    try authorize(user, route, host: segments["vhost"].flatMap { engine.broker.metadata.hosts[$0] })
    guard segments.allSatisfy({ $0.key == "key" || ShortString.bytes(of: $0.value).count <= 255 })
    else { throw .usage("a name is limited to 255 bytes") }
    let call = ManagementCall(
      engine: engine, user: user, segments: segments, query: request.query,
      body: method == "PUT" || method == "POST" ? try object(in: request.body) : [:])
    switch route.action {
    case .write(let write): return try write(call)
    case .read(let read):
      let listing = try ManagementListing(call.query, path: path)
      return ManagementResponse(200, try listing.apply(to: try read(call)))
    }
  }

  private static func authorize(_ user: User, _ route: Route, host: VirtualHost?)
    throws(EngineError)
  {
    guard user.isManagementUser else { throw .notAuthorized("Not management user") }
    if user.isAdministrator { return }
    let isMember = host.map { user.permissions[$0.name] != nil } ?? true
    switch route.access {
    case .member where !isMember && !(user.isMonitor && route.method == "GET"):
      throw .notAuthorized("User not authorised to access virtual host")
    case .policymaker where !isMember || !user.isPolicymaker:
      throw .notAuthorized("User not authorised to access object")
    case .monitor where !user.isMonitor: throw .notAuthorized("Not monitor user")
    case .administrator: throw .notAuthorized("Not administrator user")
    case .member, .policymaker, .monitor: return
    }
  }

  private static func object(in body: [UInt8]) throws(EngineError) -> JSON {
    if body.isEmpty { return [:] }
    guard let json = try? JSON(parsing: body), case .object = json else { throw .usage("not_json") }
    return json
  }
}
