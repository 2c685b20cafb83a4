//! Turns an SVG document into pixels or a PNG file, in the app's fonts.

use super::files::{download_blob, read_bytes};
use super::{document, download_text, window};
use std::cell::LazyCell;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::js_sys::{Object, Promise, Reflect, encode_uri_component};
use web_sys::{
    Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, MessageChannel,
};
use yew::platform::spawn_local;

/// The minimum length of an exported PNG's longer side, so that it is sharp on a projector.
const MIN_PNG_SIDE_PX: f64 = 1_920.0;
/// The maximum length of that side, beyond which browsers refuse a canvas.
const MAX_PNG_SIDE_PX: f64 = 16_384.0;

/// The fonts that `styles/tokens.css` declares. An SVG image can't use those of the page.
const FONTS: [(&str, &[u8]); 2] = [
    ("Inter", include_bytes!("../../../styles/fonts/inter.woff2")),
    (
        "JetBrains Mono",
        include_bytes!("../../../styles/fonts/jetbrains-mono.woff2"),
    ),
];

/// Returns an SVG document with the app's fonts embedded. A viewer without style sheets falls back to its own fonts.
pub(crate) fn with_fonts(svg: &str) -> String {
    thread_local! {
        static STYLE: LazyCell<String> = const { LazyCell::new(font_style) };
    }
    let content = svg.strip_suffix("</svg>").unwrap_or(svg);
    STYLE.with(|style| format!("{content}<style>{}</style></svg>", **style))
}

/// Returns the family of each of the app's fonts, with its WOFF2 file in Base64.
pub(crate) fn embedded_fonts() -> [(&'static str, String); 2] {
    FONTS.map(|(family, bytes)| {
        let latin1: String = bytes.iter().copied().map(char::from).collect();
        (family, window().btoa(&latin1).unwrap_or_default())
    })
}

fn font_style() -> String {
    let faces = embedded_fonts().map(|(family, data)| {
        format!("@font-face{{font-family:'{family}';font-weight:400 700;src:url(data:font/woff2;base64,{data})}}")
    });
    faces.concat() + "text{text-rendering:geometricPrecision}"
}

/// Returns a `data:` URL for an SVG document, for use in an `<img>`. The Content Security Policy allows no `blob:` URL.
pub(crate) fn svg_data_url(svg: &str) -> String {
    format!("data:image/svg+xml,{}", encode_uri_component(svg))
}

/// Waits for the browser to handle input and to paint. Unlike a timer, this isn't throttled in a background tab.
pub(crate) async fn yield_to_browser() -> Result<(), JsValue> {
    let channel = MessageChannel::new()?;
    let received = Promise::new(&mut |done, _| channel.port1().set_onmessage(Some(&done)));
    channel.port2().post_message(&JsValue::NULL)?;
    JsFuture::from(received).await?;
    channel.port1().close();
    Ok(())
}

async fn load_image(svg: &str) -> Result<HtmlImageElement, JsValue> {
    let image = HtmlImageElement::new()?;
    // `decode()` would wait for a background tab to be shown again.
    let loaded = Promise::new(&mut |done, failed| {
        image.set_onload(Some(&done));
        image.set_onerror(Some(&failed));
    });
    image.set_src(&svg_data_url(svg));
    JsFuture::from(loaded).await?;
    Ok(image)
}

/// Draws `image` over the whole canvas.
fn draw(
    image: &HtmlImageElement,
    canvas: &HtmlCanvasElement,
) -> Result<CanvasRenderingContext2d, JsValue> {
    let options = Object::new();
    Reflect::set(&options, &"willReadFrequently".into(), &JsValue::TRUE)?;
    let context = canvas.get_context_with_context_options("2d", &options)?;
    let context: CanvasRenderingContext2d = context.ok_or(JsValue::NULL)?.unchecked_into();
    let (width, height) = (canvas.width().into(), canvas.height().into());
    context.draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width, height)?;
    Ok(context)
}

/// Draws an SVG document on `canvas`, and returns the RGBA pixels.
///
/// # Errors
/// Fails if the browser can't draw the document, or doesn't allow reading a canvas.
pub(crate) async fn rasterize(svg: &str, canvas: &HtmlCanvasElement) -> Result<Vec<u8>, JsValue> {
    let context = draw(&load_image(svg).await?, canvas)?;
    let pixels = context.get_image_data(0.0, 0.0, canvas.width().into(), canvas.height().into())?;
    Ok(pixels.data().0)
}

/// Downloads an SVG document: as a PNG if `name` ends in `.png`, and otherwise unchanged.
pub(crate) fn download_image(name: String, svg: String) {
    if !name.ends_with(".png") {
        return download_text(&name, &svg);
    }
    spawn_local(async move {
        // Some browsers block canvas export to prevent fingerprinting. Fall back to SVG.
        let png = png_blob(&svg).await;
        if png.and_then(|it| download_blob(&name, &it)).is_err() {
            download_text(&name.replace(".png", ".svg"), &svg);
        }
    });
}

/// Returns an SVG document as a PNG file, unless it is too large or the browser blocks reading a canvas.
pub(crate) async fn png_bytes(svg: &str) -> Option<Vec<u8>> {
    read_bytes(&png_blob(svg).await.ok()?).await
}

async fn png_blob(svg: &str) -> Result<Blob, JsValue> {
    let image = load_image(svg).await?;
    let size: (f64, f64) = (image.natural_width().into(), image.natural_height().into());
    let side = size.0.max(size.1);
    let scale = (MIN_PNG_SIDE_PX / side)
        .max(2.0)
        .min(MAX_PNG_SIDE_PX / side);
    if scale < 1.0 {
        return Err(JsValue::NULL);
    }
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width((size.0 * scale).round() as u32);
    canvas.set_height((size.1 * scale).round() as u32);
    draw(&image, &canvas)?;
    let blob = Promise::new(&mut |done, failed| {
        if canvas.to_blob(&done).is_err() {
            let _ = failed.call0(&JsValue::NULL);
        }
    });
    JsFuture::from(blob).await?.dyn_into()
}
