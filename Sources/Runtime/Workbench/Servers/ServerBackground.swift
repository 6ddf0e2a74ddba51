import EngineAPI

/// The event loop of the connected servers. Whatever occupies the main thread gives it turns: a
/// statement's batches, a wait for a response, a sleep, or a program that has the terminal.
///
///     budget.poll, a wait ─► step ─┬─► each ServerLoad
///                                  └─► each server's views
///
/// Invariant: a turn never starts inside another one.
public final class ServerBackground: BackgroundWork {
  private unowned let servers: ServerConnections
  private var isStepping = false
  /// Follows each turn while a typed statement runs on a server, and can repaint the panes.
  package var didStep: (() -> Void)?

  init(_ servers: ServerConnections) { self.servers = servers }

  @discardableResult
  public func step() -> Bool {
    guard !isStepping, !servers.connected.isEmpty else { return false }
    isStepping = true
    defer { isStepping = false }
    for server in servers.connected {
      server.load?.advance()
      server.engine.advanceViews()
    }
    didStep?()
    return servers.connected.contains { $0.load?.isRunning == true || $0.engine.isReadingViews }
  }

  /// Finishes the requests in flight, before a wait during which no turn can be given.
  public func settle() {
    for server in servers.connected {
      let end = server.engine.nowMilliseconds + 2000
      while server.load?.finishRequests() == false || server.engine.isReadingViews,
        server.engine.nowMilliseconds < end
      {
        server.engine.advanceViews()
        server.engine.pause()
      }
    }
  }
}
