import EngineAPI
import RemoteClient
import Server

// The ListFamilies plugin generates `listedFamilies` and `omittedFamilies` from Package.swift.

/// The families in this build, beginning with the one that a session starts in.
let builtFamilies = listedFamilies.sorted { $0.names.isDefault && !$1.names.isDefault }
let families = builtFamilies + omittedFamilies.map(\.placeholder)
/// Only `serve` and `\connect` need the wire protocols. Building them eagerly would slow startup by
/// 10 %.
let wireProtocols = listedFamilies.compactMap { $0.support(WireProtocol.self) }
/// A family that has no client for `\connect` adds only a `Service`.
let services = listedFamilies.compactMap {
  $0.support(WireProtocol.self)?.service ?? $0.support(Service.self)
}
let auxiliaryServices = listedFamilies.compactMap { $0.support(AuxiliaryService.self) }
