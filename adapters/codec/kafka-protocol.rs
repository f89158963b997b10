// kwire's codec adapter for the crate kafka-protocol. Save it as main.rs, then:
//
//   cargo init --name adapter && cargo add kafka-protocol@=0.18.0 --features messages_enums
//   cargo add anyhow bytes hex serde_json && cargo build
//   kwire test codec -- target/debug/adapter
use kafka_protocol::messages::{ApiKey, RequestHeader, RequestKind, ResponseHeader, ResponseKind};
use kafka_protocol::protocol::{Decodable, Encodable, Message, VersionRange};
use serde_json::{Value, json};

fn round_trip(vector: &Value) -> anyhow::Result<Value> {
    let version = vector["version"].as_i64().unwrap() as i16;
    let has_version = |range: VersionRange| (range.min..=range.max).contains(&version);
    let api = vector["apiKey"].as_i64().and_then(|key| ApiKey::try_from(key as i16).ok());
    let body = &mut bytes::Bytes::from(hex::decode(vector["hex"].as_str().unwrap())?);
    let output = &mut bytes::BytesMut::new();
    match api.filter(|api| has_version(api.valid_versions())) {
        Some(api) if vector["type"] == "request" => RequestKind::decode(api, body, version)?.encode(output, version)?,
        Some(api) => ResponseKind::decode(api, body, version)?.encode(output, version)?,
        None if vector["schema"] == "RequestHeader" && has_version(RequestHeader::VERSIONS) => {
            RequestHeader::decode(body, version)?.encode(output, version)?
        }
        None if vector["schema"] == "ResponseHeader" => {
            ResponseHeader::decode(body, version)?.encode(output, version)?
        }
        None => return Ok(json!({ "absent": true })),
    }
    Ok(json!({ "hex": hex::encode(output) }))
}

fn main() {
    for line in std::io::stdin().lines() {
        let vector: Value = serde_json::from_str(&line.unwrap()).unwrap();
        let mut reply = round_trip(&vector).unwrap_or_else(|error| json!({ "error": format!("{error:#}") }));
        reply["id"] = vector["id"].clone();
        println!("{reply}");
    }
}
