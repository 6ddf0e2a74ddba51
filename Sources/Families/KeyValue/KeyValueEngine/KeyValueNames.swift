import EngineAPI

package let keyValueNames = FamilyNames(
  "kv", aliases: ["redis", "valkey"], clientNames: ["redis-cli", "valkey-cli"],
  fileExtensions: ["redis", "valkey"], schemes: ["redis", "rediss"], isDefault: true)
