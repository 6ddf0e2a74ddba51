/// Keeps web pages away from the HTTP ports, which have no password or a well-known one.
///
/// | a page can | is stopped by |
/// | --- | --- |
/// | send a request to another origin without a preflight | `Origin` and `Sec-Fetch-Site` |
/// | point its own domain at this machine (DNS rebinding) | `Host` |
/// | submit a form, in a browser that sends no `Origin` | `Content-Type` |
///
/// **Source:** the Fetch standard, "CORS-safelisted request-header"; Fetch Metadata.
enum BrowserGuard {
  /// Suffixes that public DNS does not resolve.
  private static let localSuffixes = [
    ".localhost", ".localdomain", ".docker.internal", ".containers.internal",
  ]

  /// Checks whether a request may have been sent by a web page.
  /// - Parameters:
  ///   - serverAddress: the address at which the connection arrived.
  ///   - advertisedAddress: a `Host` that the user has allowed.
  /// - Returns: the reason to reject the request, or nil if it may run.
  static func refusal(
    of request: HTTPRequest, hasBody: Bool, serverAddress: String, advertisedAddress: String
  )
    -> HTTPRefusal?
  {
    let isAdvertised = request.headers["host"]?.lowercased() == advertisedAddress.lowercased()
    let hostReason = isAdvertised ? nil : foreignHost(of: request, serverAddress)
    if let reason = foreignOrigin(of: request) ?? hostReason {
      return HTTPRefusal(403, reason)
    }
    let type = request.headers["content-type"] ?? ""
    // Non-browser clients send arbitrary content types with an empty body; `curl -d ''` sends the
    // form type.
    guard hasBody || !type.isEmpty && isFromBrowser(request), !isJSON(type) else { return nil }
    return HTTPRefusal(406, "Content-Type header [\(type)] is not supported")
  }

  private static func isFromBrowser(_ request: HTTPRequest) -> Bool {
    request.headers["origin"] != nil || request.headers["user-agent"]?.hasPrefix("Mozilla/") == true
  }

  private static func foreignOrigin(of request: HTTPRequest) -> String? {
    if let origin = request.headers["origin"]?.lowercased() {
      let host = request.headers["host"]?.lowercased() ?? ""
      if origin != "http://\(host)", origin != "https://\(host)" {
        return "requests from the web origin [\(origin)] are not allowed"
      }
    }
    guard let site = request.headers["sec-fetch-site"], site != "none", site != "same-origin" else {
      return nil
    }
    return "requests from other websites are not allowed"
  }

  /// Clients on other machines may use any DNS name for this one, so there only browsers are
  /// checked.
  private static func foreignHost(of request: HTTPRequest, _ serverAddress: String) -> String? {
    guard let host = request.headers["host"], !cannotBeRebound(host) else { return nil }
    let isLoopback = ["127.", "[::1]", "[::ffff:127."]
      .contains { serverAddress.hasPrefix($0) }
    guard isLoopback || isFromBrowser(request) else { return nil }
    return "the Host header [\(host)] is not allowed; connect to localhost or to an IP address"
  }

  /// Whether a host is an IP address, or a name that a website cannot have.
  private static func cannotBeRebound(_ host: String) -> Bool {
    if host.hasPrefix("[") { return true }
    let name = host.prefix { $0 != ":" }.lowercased()
    let labels = name.split(separator: ".", omittingEmptySubsequences: false)
    return labels.count == 1 || labels.count == 4 && labels.allSatisfy { UInt8($0) != nil }
      || name == "localhost." || localSuffixes.contains { name.hasSuffix($0) }
  }

  /// Only the essence of a media type counts: `text/plain; note=json` is plain text.
  private static func isJSON(_ type: String) -> Bool {
    let words = type.prefix { $0 != ";" }.lowercased().split { $0 == " " || $0 == "\t" }
    guard let essence = words.first, words.count == 1 else { return false }
    let parts = essence.split(separator: "/")
    return parts.count == 2 && parts[1].contains("json")
  }
}
