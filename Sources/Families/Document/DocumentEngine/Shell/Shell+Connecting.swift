import EngineAPI
import JavaScript

/// `connect()`, `new Mongo()`, `db.auth()` and `db.logout()`.
///
/// A shell has one connection, and refuses any address that it does not lead to. The built-in
/// engine has MongoDB's default address.
extension Shell {
  private static let defaultHosts = ["localhost", "127.0.0.1", "[::1]"].flatMap {
    [$0, $0 + ":27017"]
  }

  /// The options of an address that cannot change a result of the built-in engine, in lowercase.
  private static let transportOptions: Set<String> = [
    "appname", "authsource", "compressors", "connecttimeoutms", "directconnection", "maxpoolsize",
    "minpoolsize", "retryreads", "retrywrites", "serverselectiontimeoutms",
  ]

  /// Checks that the shell's connection can serve an address.
  /// - Parameter address: a URL, `HOST[:PORT][/DATABASE]` or a database on the default host.
  /// - Returns: the address's database.
  func connect(to address: ScriptValue, by method: String) throws(ScriptError) -> String {
    var url = address.isNullish ? "" : try realm.text(of: address)
    let hasHost = url.prefix { $0 != "?" }.contains(where: ":/.".contains)
    if url.firstRange(of: "://") == nil {
      url = "mongodb://" + (hasHost ? "" : "localhost/") + url
    }
    let rest = url.drop { $0 != "/" }.dropFirst(2).prefix { $0 != "?" }
    let authority = rest.prefix { $0 != "/" }
    let hosts = String(authority.split(separator: "@").last ?? "")
    let database = PercentEncoding.text(
      of: ArraySlice(rest[authority.endIndex...].dropFirst().utf8))
    if server != nil {
      try send(.connect, [url])
    } else if Self.defaultHosts.contains(hosts) {
      let login = authority[..<(authority.lastIndex(of: "@") ?? authority.startIndex)]
      let options = url.drop { $0 != "?" }.dropFirst()
      try apply(login: login, options: options, at: database, by: method)
    } else {
      throw realm.unsupported("\(method)() cannot reach another server: use \\connect ADDRESS")
    }
    return database.isEmpty ? "test" : database
  }

  /// Logs in to the built-in engine as an address asks, and refuses options that would be ignored.
  private func apply(login: Substring, options: Substring, at database: String, by method: String)
    throws(ScriptError)
  {
    func decoded(_ text: Substring) -> String { PercentEncoding.text(of: ArraySlice(text.utf8)) }
    var source = database.isEmpty ? "admin" : database
    for option in options.split(separator: "&") {
      let name = option.prefix { $0 != "=" }
      guard Self.transportOptions.contains(name.lowercased()) || option == "replicaSet=rs0" else {
        throw realm.unsupported("\(method)() does not support the option \(name) in an address")
      }
      if name.lowercased() == "authsource" { source = decoded(option.dropFirst(name.count + 1)) }
    }
    guard !login.isEmpty else { return }
    let user = login.prefix { $0 != ":" }
    let password = login.dropFirst(user.count + 1)
    try logIn([.string(decoded(user)), .string(decoded(password))], at: source)
  }

  /// - Parameter credentials: a user name and a password, or an object with both.
  func logIn(_ credentials: [ScriptValue], at database: String) throws(ScriptError) {
    var (user, password, mechanism) = (credentials[0].string, credentials[1].string, "")
    if credentials[0].object != nil {
      try read(credentials[0], of: "auth") { (options) throws(EngineError) in
        (user, password) = (try options.string("user"), try options.string("pwd"))
        mechanism = try options.string("mechanism") ?? ""
        try options.refuse("digestPassword", unless: true, hint: "Give the password itself.")
      }
    }
    if server != nil {
      guard let user, let password else {
        throw invalidInputError("auth() needs a user name and a password")
      }
      return try send(.logIn, [database, user, password, mechanism])
    }
    let reply = try run(["usersInfo": .string(user ?? ""), "showCredentials": true], in: database)
    if let stored = reply["users"]?.array?.first?.document,
      Credentials.accepts(password ?? "", of: stored)
    {
      return loggedInUser = stored.removing("credentials")
    }
    do throws(EngineError) {
      try engine.environment.strictness.refuse(
        .server(.authenticationFailed, "Authentication failed."))
    } catch { throw scriptError(error) }
  }

  func logOut() throws(ScriptError) {
    loggedInUser = nil
    if server != nil { try send(.logOut, []) }
  }

  private func send(_ request: ConnectionRequest, _ words: [String]) throws(ScriptError) {
    do throws(EngineError) {
      _ = try server?.sendRequest(([request.rawValue] + words).map { Array($0.utf8) })
    } catch { throw scriptError(error) }
  }
}

/// The first word of a request to a real server's client that is not a command.
package enum ConnectionRequest: String {
  /// Fails unless the next word is an address of the connected server.
  case connect
  /// Followed by the database, the user, the password and the mechanism, which may be empty.
  case logIn
  case logOut
}
