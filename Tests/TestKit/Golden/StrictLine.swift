/// Runs a script's line if it is `\set STRICT on` or `\set STRICT off`.
/// - Returns: false for any other line.
public func applyStrictLine(_ line: String, to isOn: inout Bool) -> Bool {
  guard line == "\\set STRICT on" || line == "\\set STRICT off" else { return false }
  isOn = line.hasSuffix("on")
  return true
}
